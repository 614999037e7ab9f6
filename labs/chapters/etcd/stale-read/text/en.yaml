level:
  learned: "A minority refuses even reads, unless you accept stale data. But even a true answer goes stale, and you have just hired a second seller."
checks:
  cut:
    title: A member is cut off
    proves: Members reach each other on port 2380, and clients reach them on 2379.
  write:
    title: It misses a sale
    proves: The side with the majority carries on.
  stale:
    title: A read returns the old stock
    proves: A serializable read does not ask the quorum.
messages:
  cut:
    expected: a running member that reaches no other
    observed: there is none
    happened: No running member is cut off from the others.
    next: Click the scissors on one.
  early:
    expected: a running member that reaches no other
    observed: there is none
    happened: Every member hears of that sale, so none can lie about it.
    next: Cut one off before you sell.
  write:
    expected: a confirmed write
    observed: no write since the last change
    happened: One member is alone, and the other two are still a majority.
    next: Once one of those two has the crown, click Sell.
  timed-out:
    expected: a confirmed write
    observed: the write timed out
    happened: The write timed out, because it reached no leader with a majority.
    next: Once one of the other two has the crown, click Sell again.
  no-quorum:
    expected: a confirmed write
    observed: there is no quorum
    happened: No majority is left to elect a leader or confirm a write.
    next: Click the members to reconnect them, and cut off only one.
  stale:
    expected: an outdated value
    observed: no read
    happened: "`{name}` has missed the sale, and still holds {value}."
    next: Click Ask below `{name}`.
  same:
    expected: an outdated value
    observed: no member holds one
    happened: The isolated member already has the latest stock.
    next: Click Sell, so that it misses a sale.
  refused:
    expected: an outdated value
    observed: the read timed out
    happened: "`{name}` would rather time out than lie: a normal read checks with the quorum first."
    next: Press ↑ in the terminal, and add `--consistency=s`, which skips that check.
  fresh:
    expected: an outdated value
    observed: the current one
    happened: That member is in the majority, so it told the truth.
    next: Ask `{name}`.
  miscounted:
    expected: a stock that is one lower
    observed: "`{value}`"
    happened: "etcd confirmed the write, but a stock that goes from `{before}` to `{value}` is not a sale."
    next: A sale writes one less than the stock.
  received:
    expected: a sale that the member has missed
    observed: it had received the sale
    happened: "`{name}` had already received that sale when it was cut off, and missed only its confirmation."
    next: Sell again now that it is cut off, and then read.
hints:
  - Cut off `etcd-3`, click Sell, and run `etcdctl get teapots --endpoints=etcd-3:2379 --consistency=s`.
