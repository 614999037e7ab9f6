steps:
  serves, one-writer: |-
    Nobody can sign in, and waiting for Kubernetes to replace the Pod has not helped. Get the Deployment `accounts` serving again with its database; `cat provider.txt` shows the hosting provider's status page.

    `kubectl get pods -o wide`
checks:
  serves:
    title: Sign-in works again
    proves: Kubernetes moves a disk once it knows, or is told, that the old node no longer writes to it.
  data: { title: The service keeps its data }
  one-writer: { title: Only one Pod can write to that data }
messages:
  serves:
    expected: 1 ready Pod of `accounts`
    happened: A minute later, `accounts` still has no ready Pod.
    next: Read the new Pod's events, and `provider.txt`. What do you know that Kubernetes does not?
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
facts:
  disk: The disk is still attached to `worker-1`.
  power: "`worker-1` is powered off, so it cannot be writing."
hints:
  - Run `kubectl get pods -o wide`, describe the newer Pod, and look at `kubectl get volumeattachments`.
  - Kubernetes cannot tell a dead node from one that is cut off and still writing, so it leaves the disk there. The provider's page tells you which it is.
  - Run `kubectl taint node worker-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`. That is safe only because the machine is off.
simplified:
  - The disk is attached and detached, but it holds no files, so `/data` is empty on every node.
