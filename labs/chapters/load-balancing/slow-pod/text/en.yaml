level:
  learned: Weights that match the speeds give each Pod equal work. But what if each Pod sells something else?
checks:
  fits: { title: No Pod has over 9 s of work }
  served: { title: Every order reaches a Pod }
messages:
  fits:
    expected: no Pod above the limit
    observed: "{most} s of work on one Pod"
    happened: "`{busiest}` has {most} s of work."
    next: Give the others more weight. A Pod that is twice as fast can take twice the orders.
  backward:
    expected: no Pod above the limit
    observed: "{most} s of work on one Pod"
    happened: "The slowest Pod now gets the most orders: {most} s of work."
    next: A higher weight attracts orders, so give it to the fast Pods.
  left-out:
    expected: no Pod above the limit
    observed: "{most} s of work on one Pod"
    happened: One Pod is idle, and `{busiest}` has {most} s of work.
    next: Even the slow Pod must take an order or two.
  least-connections:
    expected: no Pod above the limit
    observed: "{most} s of work on one Pod"
    happened: "`least_conn` does not help: `{busiest}` has {most} s of work."
    next: It counts orders in progress, and this client sends one at a time. Use weights.
  served:
    expected: a response to every order
    observed: "{failed} failed"
    happened: nginx reached no Pod for {failed} orders.
    next: Keep the names of the servers, and the `proxy_pass` line.
hints:
  - While `shop-2` serves one order, `shop-3` serves two. How many does `shop-1` serve?
simplified:
  - Weights suit servers whose speeds you know. If speeds change and requests overlap, `least_conn` adapts by itself.
  - The limit stands for what one Pod can handle. A simulated Pod does not slow down above it.
