terms:
  - { term: ENI, chinese: 弹性网络接口 }
  - { term: Pod IP, chinese: Pod 地址 }
predictions:
  limits:
    ask: How many Pods can each machine type run?
    options:
      pods: Pods
  cards:
    ask: How many ENIs does an m5.large have?
    options:
      "1": with 1 Pod
      "9": with 9 Pods
      "10": with 10 Pods
      card: WARM_ENI_TARGET=1
      addresses: WARM_IP_TARGET=2
  range:
    ask: Which block contains all Pods of machine-a and none of machine-b?
    options:
      none: No such block exists
checks:
  limits:
    title: The maximum number of Pods
    proves: On these machine types, the ENIs run out of addresses well before 110 Pods.
  card:
    title: ENIs with WARM_ENI_TARGET=1
    proves: The next ENI is attached as soon as the warm pool falls below its target.
  addresses:
    title: ENIs with WARM_IP_TARGET=2
    proves: A small warm pool saves addresses, but a burst of new Pods may have to wait.
  range:
    title: A block for one node's Pods
    proves: Nodes draw individual addresses from a shared subnet, so they have no Pod CIDR.
messages:
  limits:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Subtract one from the addresses per ENI, multiply by the number of ENIs, and add the two hostNetwork Pods.
  limits/card-each:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Pods share ENIs. Count the secondary addresses, not the ENIs.
  limits/every-address:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: The first address of each ENI belongs to the node, so Pods cannot use it.
  card:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Each ENI has 9 addresses for Pods. Find the smallest number of ENIs that covers the Pods plus 9 free addresses.
  card/card-each:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Pods share ENIs, each of which has 9 addresses for them. Another 9 addresses must remain free.
  card/when-full:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: That covers the current Pods, but 9 more addresses must remain free for future ones.
  addresses:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Add 2 to the number of Pods, then count how many ENIs of 9 addresses you need.
  range/10.0.7.0/24:
    expected: "{expected}"
    observed: you answered {answered}
    next: That is the whole subnet, so it also contains the Pods of machine-b.
  range/10.0.7.16/29:
    expected: "{expected}"
    observed: you answered {answered}
    next: That block runs from 10.0.7.16 to 10.0.7.23. Compare it with both lines of pod-addresses.txt.
  range/10.0.7.0/25:
    expected: "{expected}"
    observed: you answered {answered}
    next: That block ends at 10.0.7.127. Compare it with both lines of pod-addresses.txt.
  range:
    expected: "{expected}"
    observed: you answered {answered}
    next: Work out where each block starts and ends, and compare it with both lines of pod-addresses.txt.
hints:
  - An m5.large can have 3 ENIs with 10 addresses each, of which 9 are for Pods.
  - With WARM_ENI_TARGET=1, 9 addresses must stay free. So 9 Pods need 18 addresses, and 10 Pods need 19.
  - The maximums are 11, 29 and 58. The ENI counts are 2, 2, 3 for WARM_ENI_TARGET and 1, 2, 2 for WARM_IP_TARGET. No block separates the two nodes.
simplified:
  - The plugin also has a prefix mode, which assigns blocks of 16 addresses to an ENI and allows more Pods.
