steps:
  serves, one-writer: |-
    Tonight, the node of `accounts` loses power while everybody sleeps. The Deployment `fencer` was installed for this but never tested, so make sure that sign-in comes back by itself within three minutes.

    `kubectl logs deployment/fencer`
checks:
  serves:
    title: Sign-in is back three minutes after its node fails
    proves: Whatever repairs a failure must not share that failure.
  data: { title: The service keeps its data }
  one-writer: { title: Only one Pod can write to that data }
messages:
  serves:
    expected: 1 ready Pod of `accounts`
    happened: Three minutes after the power failed, still nobody could sign in.
    next: Read the log of `fencer`, and `kubectl get pods -o wide`. Which nodes does it watch, and would it survive?
  serves/unschedulable:
    expected: 1 ready Pod of `accounts`
    observed: the failed node is out of service, but the new Pod has no node
    happened: The failed node was declared out of service, but the new Pod found no node.
    next: Let `accounts` and `fencer` share the last node. A required anti-affinity works in both directions.
  data:
    expected: the claim `accounts` mounted at `/data`
    observed: it is not mounted there
    happened: The claim `accounts` is no longer mounted at `/data`.
    next: Without that volume, the service starts with no accounts.
  one-writer:
    expected: one replica, and a volume with the access mode `ReadWriteOnce`
    observed: one of these was changed
    happened: "`accounts` no longer has exactly one replica on a `ReadWriteOnce` volume."
    next: Restore that, because two writers would corrupt the database.
story:
  power: The node that runs accounts loses power.
facts:
  label: "`fencer` acts only on nodes with the label `fencing=enabled`."
  place: "`fencer` runs only on `worker-1`, the node that will lose power."
milestones:
  watched:
    gained: "`worker-1` now has the label that `fencer` looks for."
hints:
  - Read `kubectl logs deployment/fencer`, and compare the nodes in `kubectl get pods -o wide`.
  - The fencer acts only on labeled nodes, and only while it is running itself.
  - Label both nodes `fencing=enabled`, and run a replica of `fencer` on each of them.
simplified:
  - This fencer only sets the taint. A real one must first switch the machine off, because a node that is merely cut off may still be writing.
  - The disk is attached and detached, but files that you write to it do not move with it.
