terms:
  - { term: score, chinese: 优选（打分） }
  - { term: anti-affinity, chinese: 反亲和性 }
predictions:
  twins:
    ask: a1 and a2 are empty. How many of the 40 Pods go to a1?
  reserved:
    ask: b1 runs an idle Pod that requests 1 CPU, and b2 is empty. How many go to b1?
  modest:
    ask: c1 runs a Pod without requests, and c2 is empty. How many go to c1?
  hungry:
    ask: d1 and d2 each run a Pod that requests 512Mi, but the one on d1 uses far more. How many go to d1?
checks:
  twins:
    title: Two equal nodes
    proves: The scheduler selects at random among the highest-scoring nodes.
  reserved:
    title: A request on one node
    proves: A request lowers the score even if it is unused, so there is no tie.
  modest:
    title: A Pod without requests on one node
    proves: For scoring, a container without requests counts as 100m of CPU and 200 MiB.
  hungry:
    title: Equal requests, unequal usage
    proves: The scheduler ignores usage, so these nodes tie.
  one-each:
    title: The replicas run on a1 and a2 when both are available, even if a2 is fuller
    proves: Spreading replicas outweighs the difference in free resources.
  never-both:
    title: One replica waits while a2 is cordoned
    proves: A required rule filters out the node that already has a replica.
  same-pair:
    title: pair keeps its node selector, replica count, image and request
    proves: Only the placement rules needed to change.
messages:
  twins:
    expected: about {expected}
    observed: you answered {answered}
    next: Identical nodes get the same total. Consider how the scheduler breaks a tie, and what that means over 40 attempts.
  twins/first-name:
    expected: about {expected}
    observed: you answered {answered}
    next: Names play no part. The scheduler selects at random among the nodes with the highest total.
  twins/least-load:
    expected: about {expected}
    observed: you answered {answered}
    next: Neither node has any advantage, so the scheduler selects one at random each time.
  reserved:
    expected: about {expected}
    observed: you answered {answered}
    next: The request on b1 lowers its NodeResourcesFit score, so b2 has the higher total every time.
  reserved/random:
    expected: about {expected}
    observed: you answered {answered}
    next: The Pod is idle, but its request still counts. b1 scores lower every time, so there is no tie.
  modest:
    expected: about {expected}
    observed: you answered {answered}
    next: For scoring, a container without requests counts as 100m of CPU and 200 MiB. Compare the two nodes on that basis.
  modest/random:
    expected: about {expected}
    observed: you answered {answered}
    next: This is not quite a tie. For scoring, a container without requests counts as 100m of CPU and 200 MiB.
  hungry:
    expected: about {expected}
    observed: you answered {answered}
    next: Compare the requests on d1 and d2, because the scheduler ignores usage.
  hungry/use:
    expected: about {expected}
    observed: you answered {answered}
    next: The scheduler does not see memory usage. The requests are equal, so the nodes tie.
  one-each:
    expected: a1, a2
    observed: "{nodes}"
    next: "There should be one replica on each node. Check that you kept the node selector, and that your rule's labelSelector matches `app: pair`."
  never-both/chance:
    expected: a1, and one Pod without a node
    observed: "{nodes}"
    next: Cordon a2, and delete both Pods. The default spreading only scores nodes. What would rule one out?
  never-both:
    expected: a1, and one Pod without a node
    observed: "{nodes}"
    next: "Your rule did not leave exactly one replica on a1. It must be required, and its labelSelector must match `app: pair`."
  never-both/preferred:
    expected: a1, and one Pod without a node
    observed: "{nodes}"
    next: Cordon a2, and delete both Pods. Does your rule filter nodes, or only score them?
  never-both/other-topology:
    expected: one Pod on each node, or one waiting while a2 is cordoned
    observed: "{nodes}"
    next: Run `kubectl get nodes --show-labels`. Which nodes does your `topologyKey` treat as one place?
  same-pair:
    expected: "Deployment pair: 2 replicas, its image, cpu 100m"
    observed: "{what}"
    next: This part of the Deployment must stay as it was. Undo that change.
  never-both/nothing:
    expected: the two Pods never share a node
    observed: nothing keeps them apart
    next: Cordon a2, and delete both Pods. The default spreading only scores nodes. What would rule one out?
  never-both/wish:
    expected: the two Pods never share a node
    observed: the rule is only a preference
    next: Cordon a2, and delete both Pods. Does your rule filter nodes, or only score them?
story:
  fill: other Pods request {fillers} CPUs on a2
  evict: pair is scaled to 0 and back to 2
  close: a2 is cordoned, and pair is scaled to 0 and back to 2
  PodAssumed: "{object} is assigned to {node}"
  PodUnschedulable: "{object}: no node fits"
hints:
  - If the totals are equal, each node wins about half the time. Otherwise the same node wins every time.
  - Requests affect the score and usage does not. A container without requests still counts a little. For pair.yaml, use required Pod anti-affinity.
  - "Expect about 20, 0, 0 and 20. Add required podAntiAffinity with topologyKey kubernetes.io/hostname and a labelSelector for app: pair."
simplified:
  - The simulation uses a seeded random number generator, so the lab gives the same counts on every run.
