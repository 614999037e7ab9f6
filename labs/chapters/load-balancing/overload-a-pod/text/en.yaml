level:
  learned: A Service picks a Pod for each connection, and every order on it follows. Surely more Pods will fix that?
  controls: { connections: Connections of the client }
checks:
  overloads: { title: One Pod overflows }
messages:
  overloads:
    expected: a Pod above the limit
    observed: a load of {most} on one Pod
    happened: The busiest Pod has {most} orders, and can take 9.
    next: Each connection gets its own pick of a Pod. How can you leave the Service less choice?
  two:
    expected: a Pod above the limit
    observed: a load of {most} on one Pod
    happened: Two connections, so one Pod is already asleep.
    next: The other two still share the work.
  no-connection:
    expected: at least one connection
    observed: no connection
    happened: Without a connection, `checkout` sends no orders at all.
    next: Set `connections` to a whole number from 1 up.
hints:
  - All the orders on one connection reach the same Pod.
simplified:
  - "`connections` stands for the size of a client's connection pool. The test reads it, and runs curl once for each connection."
  - The limit stands for what one Pod can handle. A simulated Pod does not slow down above it.
