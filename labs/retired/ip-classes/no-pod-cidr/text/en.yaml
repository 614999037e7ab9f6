terms:
  - { term: CIDR, chinese: 无类别域间路由 }
steps:
  block: |-
    The new `worker-5` has no Pod CIDR. Find out why, and get it one from `10.244.0.0/22` without harming a machine that your team needs.

    `kubectl get nodes -o custom-columns=NODE:.metadata.name,POD-CIDR:.spec.podCIDR`
  prefix: A /22 was too small for this cluster, so plan the next one with room to grow.
predictions:
  prefix:
    ask: What is the longest prefix for a cluster CIDR that gives 30 nodes a /24 each?
checks:
  block:
    title: worker-5 has a Pod CIDR of its own
    proves: Deleting a Node frees its block, and the controller gives it to a Node that has none.
  kept:
    title: Every machine that is in use, or will return, keeps its Node and its Pod CIDR
    proves: A Node that is not ready may still be needed.
  prefix:
    title: A cluster CIDR for 30 nodes
    proves: Five bits can number 32 blocks, and 24 − 5 = 19.
messages:
  block:
    expected: a Pod CIDR for worker-5
    happened: "`worker-5` has no Pod CIDR."
    next: Which Node holds each /24, and what does `kubectl describe nodes` say about it?
  block/free:
    expected: a /24 of the cluster CIDR that no other Node has
    happened: "`worker-5` got {found}, which is not a free /24 of the cluster CIDR."
    next: A Pod CIDR cannot be changed, so undo that command, or start over.
  kept:
    expected: the Nodes of machines that are still needed, with their blocks
    happened: A machine that is still needed lost its Node or its Pod CIDR.
    next: Undo that command, or start over, and read the annotations in `kubectl describe nodes`.
  prefix:
    expected: "{expected}"
    observed: you answered {answered}
    next: A /24 holds one such block, and each bit that you remove from the prefix doubles that. Count until there are at least 30.
  prefix/sixteen:
    expected: "{expected}"
    observed: you answered {answered}
    next: Four bits lie between /20 and /24. How many blocks can they number?
phrases:
  none: it has none
facts:
  returned: "`worker-4` is gone for good, but its Node still holds a Pod CIDR."
  repair: "`worker-3` is only being repaired, and will need its Pod CIDR again."
hints:
  - A /22 holds four blocks of /24. Which Nodes have them, and does each still have a machine?
  - A block is freed when its Node is deleted. The controller retries with growing pauses, or at once when the waiting Node changes.
  - Run `kubectl delete node worker-4`, then `kubectl label node worker-5 rack=b` to prompt a retry. Numbering 30 nodes takes five bits.
simplified:
  - worker-3, worker-4 and worker-5 are Node objects without running machines, so they never become Ready.
