level:
  learned: A slow Pod keeps its connections open longer, so `least_conn` sends it fewer orders. But what if each Pod sells something else?
checks:
  fits: { title: No Pod has over 9 s of work }
  served: { title: Every order reaches a Pod }
messages:
  fits:
    expected: no Pod above the limit
    observed: "{most} s of work on one Pod"
    happened: "`{busiest}` has {most} s of work, because it gets its turn even while it is busy."
    next: What can nginx count that tells it who is busy?
  hashed:
    expected: no Pod above the limit
    observed: "{most} s of work on one Pod"
    happened: All orders come from one address, so `ip_hash` sends them all to `{busiest}`.
    next: What can nginx count that tells it who is busy?
  weighted:
    expected: no Pod above the limit
    observed: "{most} s of work on one Pod"
    happened: That line stands for all three Pods, so they still have equal weights and equal turns.
    next: What can nginx count that tells it who is busy?
  served:
    expected: a response to every order
    observed: "{failed} failed"
    happened: nginx reached no Pod for {failed} orders.
    next: Keep the `server` and `proxy_pass` lines as they were.
  excluded:
    expected: orders for every Pod
    observed: one got none
    happened: "One Pod gets no orders at all, because nginx no longer knows it, which will not help when another Pod turns slow."
    next: "Keep `server pods`, and let nginx notice which Pod is busy."
hints:
  - Each unfinished order holds a connection to its Pod open.
simplified:
  - These orders overlap. If each waited for the one before it, `least_conn` would just take turns.
  - The limit stands for what one Pod can handle. A simulated Pod does not slow down above it.
  - This nginx has one worker process. With several, each counts only its own connections, unless the upstream has a `zone`.
  - "`LATENCY_MS`, which makes a Pod slow, exists only in the simulation."
