level:
  learned: A Pod's containers all see its shared memory at `/dev/shm`, and have its name as their hostname. Other Pods have their own, even on the same node. Now open the whole bakery.
checks:
  directory:
    title: Both see the directory
  bread:
    title: Customers get bread
messages:
  directory:
    expected: a directory that both containers see
    observed: only `shop` sees it
    happened: The shelf is empty, because no bread crosses the wall.
    next: Try one of the baker's directories.
  directory/tmp:
    expected: a directory that both containers see
    observed: only `shop` sees it
    happened: Same path, but no bread, because each container has its own `/tmp`.
    next: A Pod's containers do share some memory.
  directory/run:
    expected: a directory that both containers see
    observed: only `shop` sees it
    happened: Programs on one machine meet in `/run`, but each container has its own.
    next: Which name could be short for shared memory?
  directory/gone:
    expected: a directory that both containers see
    observed: they are not in one Pod
    happened: The passage connects only containers in the same Pod.
    next: Keep `shop` and `baker` in one Pod.
  directory/volume:
    expected: a directory that needs no volume
    observed: the Pod has a volume
    happened: A volume can carry bread, but one directory is shared without it.
    next: Remove the volume, and find that directory.
  directory/node:
    expected: memory that is private to the Pod
    observed: it is the node's
    happened: "`hostIPC` uses the node's shared memory, where other programs can take the bread."
    next: Containers in one Pod do not need it.
  bread:
    expected: fresh bread for the customers
    observed: there was none
    happened: "`/dev/shm` is shared, but the bread is in a subdirectory with the baker's hostname."
    next: Click the name that `hostname` prints.
  bread/container:
    expected: fresh bread for the customers
    observed: there was none
    happened: "`/dev/shm` leads through the wall, but the bread is under the baker's hostname, which is not a container's name."
    next: Click the name that `hostname` prints.
hints:
  - "`shm` is short for shared memory, and a container's hostname is the name of its Pod."
