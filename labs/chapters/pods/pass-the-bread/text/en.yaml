level:
  learned: A volume appears only in the containers that mount it, each at its own path. It keeps whatever the baker puts there, even a mistake.
checks:
  bread:
    title: Customers get bread
messages:
  bread:
    expected: fresh bread for the customers
    observed: there was none
    happened: The shelf is empty, because each container has its own files.
    next: The volume must be mounted at the oven, and at the shelf.
  bread/elsewhere:
    expected: fresh bread for the customers
    observed: there was none
    happened: The volume reaches the shop, but in a directory from which it sells nothing.
    next: Each container picks its own `mountPath`. Read the path under the empty shelf.
  bread/forged:
    expected: bread from the volume
    observed: bread from elsewhere
    happened: "The shop serves bread, but not from a volume that it shares with `baker`."
    next: "Mount the same volume in both containers."
hints:
  - Copy the last line of the file to the marked line, and change its path to `/shelf`.
