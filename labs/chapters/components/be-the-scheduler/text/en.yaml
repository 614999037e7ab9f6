level:
  learned: "A scheduler only finds a node that fits, and records it in `nodeName`. The kubelet does the rest and reports back, but can you trust its last report?"
checks:
  served:
    title: The shop opens on a worker, with two CPUs
    proves: A kubelet runs a Pod whether or not the scheduler chose its node.
messages:
  served:
    expected: served customers
    observed: a Pending Pod
    happened: "The Pod has no node, so no kubelet starts it."
    next: "Type the name of a worker after `nodeName`."
  no-such-node:
    expected: served customers
    observed: a Pending Pod
    happened: "No node has that name, so no kubelet picks the Pod up."
    next: "The names are at the bottom of the three workers."
  full:
    expected: served customers
    observed: a rejected Pod
    happened: "OutOfcpu: that node has too few free CPUs, so its kubelet rejects the Pod."
    next: "Count the empty squares."
  no-kubelet:
    expected: served customers
    observed: a Pending Pod
    happened: "Plenty of room, but the kubelet on `worker-2` is asleep, so the Pod stays Pending."
    next: "Find a node that can start it."
  control-plane:
    expected: served customers
    observed: a Pod on the control plane
    happened: "It runs, but now competes with etcd for CPU, which the scheduler would have prevented."
    next: "Choose a worker."
  changed:
    expected: served customers
    observed: another Pod
    happened: "The Pod has a node, but it is no longer the shop that the customers need."
    next: "Keep its label, its image and its two CPUs."
hints:
  - "Look for at least two empty squares under a kubelet that is awake."
