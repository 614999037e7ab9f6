level:
  learned: A Pod's containers have one hostname and one shared memory, and other Pods have their own, even on the same node. Now open the whole bakery.
checks:
  bread:
    title: Customers get bread
messages:
  bread:
    expected: fresh bread for the customers
    observed: there was none
    happened: Each Pod has its own shared memory, and that of the shop is empty.
    next: Make `baker` the second entry under `containers` in the first Pod.
  bread/gone:
    expected: fresh bread for the customers
    observed: there was none
    happened: Only one of the two containers is created so far.
    next: A repeated key replaces the first, so leave one `spec` and one `containers`, with both entries.
  bread/node:
    expected: memory that is private to the Pod
    observed: it is the node's
    happened: "`hostIPC` uses the node's shared memory, where other programs can take the bread."
    next: Containers in one Pod do not need it.
hints:
  - Delete the six lines from `---` to the second `containers:`.
