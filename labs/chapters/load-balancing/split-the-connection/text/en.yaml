level:
  learned: A layer 7 proxy reads each request, and forwards it separately. But the Service behind it still picks at random.
checks:
  fits: { title: No Pod overflows }
  served: { title: Every order reaches a Pod }
messages:
  fits:
    expected: no Pod above the limit
    observed: a load of {most} on one Pod
    happened: The connection carries {most} orders to one Pod.
    next: Each proxy's label is in the picture.
  layer-4:
    expected: no Pod above the limit
    observed: a load of {most} on one Pod
    happened: "One connection in, one connection out: the same pile."
    next: This proxy works at layer 4, like a Service. It cannot see where one order ends.
  served:
    expected: a response to every order
    observed: "{failed} failed"
    happened: The Service leads nowhere, so {failed} orders failed.
    next: Type a proxy's label as the picture shows it, and keep the ports.
hints:
  - Only a proxy that understands HTTP can tell the orders apart. Type its label after `app:`.
simplified:
  - Both programs can work at either layer. Here, HAProxy has `mode tcp`, and nginx 1.27 opens a connection for each request.
  - The limit stands for what one Pod can handle. A simulated Pod does not slow down above it.
