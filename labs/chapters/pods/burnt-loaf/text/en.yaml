level:
  learned: An `emptyDir` survives every container restart, and ends with its Pod. Can the shop get a new menu without any restart?
checks:
  bread:
    title: Customers get fresh bread
messages:
  bread:
    expected: fresh bread for the customers
    observed: it was burnt
    happened: Every customer gets burnt bread.
    next: Find out what the volume survives.
  bread/survived:
    expected: fresh bread for the customers
    observed: it was burnt
    happened: New container, same burnt loaf, because the volume does not belong to a container.
    next: Delete what it belongs to. A controller will replace that.
  bread/empty:
    expected: fresh bread for the customers
    observed: there was none
    happened: The loaf is gone, but so far there is no new one.
    next: "`baker` bakes only when it starts."
  bread/closed:
    expected: fresh bread for the customers
    observed: there was none
    happened: You deleted the Pod's controller, so no new Pod comes.
    next: Bring it back with `kubectl apply -f bakery.yaml`.
  bread/forged:
    expected: a loaf from `baker`
    observed: one that was written by hand
    happened: "The file says `fresh`, but `baker` never baked it, because it has not started with an empty volume."
    next: "Get `baker` to start without a loaf on the volume."
hints:
  - An `emptyDir` lasts as long as its Pod, so delete the Pod `bakery-0`.
