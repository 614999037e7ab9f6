level:
  learned: "When the heartbeats stop, a majority elects a new leader, and writes only pause. A crashed member is at least silent, but one that is cut off keeps talking."
checks:
  crash:
    title: The leader crashes
    proves: A crashed leader cannot hand its role over.
  write:
    title: Then a teapot is sold
    proves: The remaining majority elects a leader by itself.
messages:
  crash:
    expected: a crash of the leader
    observed: no member has crashed
    happened: The leader is still sending its heartbeats.
    next: Crash the member with the crown.
  follower:
    expected: a crash of the leader
    observed: a follower went down
    happened: "`{name}` was only a follower, so no election was needed."
    next: If it is down, click it to start it. Then crash the member with the crown.
  handed-over:
    expected: a crash of the leader
    observed: it shut down cleanly
    happened: "`{name}` shut down cleanly, so it had time to hand its crown over."
    next: Make sure that it runs again, and crash the new leader with `kill -s KILL`.
  write:
    expected: a confirmed write
    observed: no write since the last change
    happened: The first member whose timer runs out asks for votes.
    next: Click Sell when the shop reopens.
  timed-out:
    expected: a confirmed write
    observed: the write timed out
    happened: No leader confirmed the write in time, but a write that times out may still lower the stock.
    next: Sell again while the shop is open.
  no-quorum:
    expected: a confirmed write
    observed: there is no quorum
    happened: No majority is left to elect a leader or confirm a write.
    next: Click a stopped member to start it. A write that timed out may then still lower the stock.
hints:
  - The leader has the crown. Click it, wait for the new crown, and click Sell.
