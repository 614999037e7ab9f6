level:
  learned: "A write needs a quorum, more than half of all members, so five can spare two. But does a sale survive when the member with the crown goes?"
checks:
  fewest:
    title: Just enough members are running
    proves: Three of five members are a quorum.
  write:
    title: Then a teapot is sold
    proves: A write does not wait for stopped members.
messages:
  too-easy:
    expected: no member to spare
    observed: a write with {count} running
    happened: "Sold, but with {count} of 5 running that was easy: etcd can spare more."
    next: Click a member to switch it off, and sell again.
  fewest:
    expected: no member to spare
    observed: "{count} are running"
    happened: "{count} of 5 members are running, which is more than a write needs."
    next: Click one to stop it.
  too-few:
    expected: a majority of the members
    observed: only {count} running
    happened: "With {count} of 5 running, every write times out: it needs more than half of all members."
    next: Click a stopped member to start it. A write that timed out may then still lower the stock.
  removed:
    expected: five listed members
    observed: "{count} are listed"
    happened: The member list now has {count} members, so this is another cluster.
    next: Start over, and only stop members.
  write:
    expected: a confirmed write
    observed: no write since the last change
    happened: Three members are left, and only a write can show that they are enough.
    next: Click Sell while a member has the crown.
  timed-out:
    expected: a confirmed write
    observed: the write timed out
    happened: That write timed out during the election, but may yet lower the stock.
    next: Once a member has the crown, click Sell again.
  no-quorum:
    expected: a confirmed write
    observed: there is no quorum
    happened: No majority is left to elect a leader or confirm a write.
    next: Click a stopped member to start it. A write that timed out may then still lower the stock.
  miscounted:
    expected: a stock that is one lower
    observed: "`{value}`"
    happened: "etcd confirmed the write, but a stock that goes from `{before}` to `{value}` is not a sale."
    next: A sale writes one less than the stock.
hints:
  - More than half of five is three. Stop any two members, and then click Sell.
