terms:
  - { term: heartbeat, chinese: 心跳 }
  - { term: lease, chinese: 租约 }
predictions:
  leases:
    ask: How many times does the kubelet renew its Lease in ten minutes?
  nodes:
    ask: How many times does it write the node's status?
  pods:
    ask: How many times does it write the Pod's status?
  noticed:
    ask: The kubelet stops. About how many seconds later is the node no longer Ready?
  program:
    ask: What is the state of the Pod's container a minute after the kubelet stops?
    options:
      ends: it has exited
      runs: it is still running
      restarts: it has been restarted
checks:
  leases:
    title: Lease renewals in ten minutes
    proves: The kubelet renews its Lease every 10 seconds.
  nodes:
    title: Node status updates in ten minutes
    proves: An unchanged node status is written about every 5 minutes.
  pods:
    title: Pod status updates in ten minutes
    proves: The kubelet writes a Pod's status only when it changes.
  noticed:
    title: The time until the node is NotReady
    proves: The node lifecycle controller waits 50 seconds for a heartbeat.
  program:
    title: The container without the kubelet
    proves: The runtime keeps containers running independently of the kubelet.
messages:
  leases:
    expected: "{expected}"
    observed: you answered {answered}
    next: The Lease is renewed at a fixed interval. Divide 600 seconds by that interval.
  leases/every-second:
    expected: "{expected}"
    observed: you answered {answered}
    next: One write per second from every node would overload a large cluster. Watch the Lease to find the real interval.
  nodes:
    expected: "{expected}"
    observed: you answered {answered}
    next: An unchanged status is written about every five minutes. Count how often that fits into ten.
  nodes/with-each-lease:
    expected: "{expected}"
    observed: you answered {answered}
    next: Only the small Lease is written with each heartbeat. Use the much longer interval for an unchanged node status.
  pods:
    expected: "{expected}"
    observed: you answered {answered}
    next: A Pod's status is written only when it changes. Count the changes in these ten minutes.
  pods/periodic:
    expected: "{expected}"
    observed: you answered {answered}
    next: The kubelet checks its containers constantly but reports only changes. Watch with `kubectl get pods -w`.
  noticed:
    expected: "{expected}"
    observed: you answered {answered}
    next: The node lifecycle controller waits for several missed heartbeats. Stop the kubelet and time it with `kubectl get nodes -w`.
  noticed/before-1-32:
    expected: "{expected}"
    observed: you answered {answered}
    next: The default was 40 seconds until it was raised in 1.32. Use the current value.
  noticed/one-heartbeat:
    expected: "{expected}"
    observed: you answered {answered}
    next: One missed heartbeat is not enough to mark a node. Stop the kubelet and time it with `kubectl get nodes -w`.
  noticed/five-minutes:
    expected: "{expected}"
    observed: you answered {answered}
    next: Five minutes is the wait before the node's Pods are evicted. The node is marked much sooner, so time it with `kubectl get nodes -w`.
  program:
    expected: "{expected}"
    observed: you answered {answered}
    next: The runtime, not the kubelet, runs the container. Stop the kubelet and run `ssh worker-1 crictl ps`.
  program/ends:
    expected: "{expected}"
    observed: you answered {answered}
    next: Containers are not child processes of the kubelet. Stop it and run `ssh worker-1 crictl ps`.
  program/restarts:
    expected: "{expected}"
    observed: you answered {answered}
    next: Only the kubelet restarts containers, and it is not running. Check with `ssh worker-1 crictl ps`.
hints:
  - Ten minutes are 600 seconds. The Lease is renewed every 10 seconds, and an unchanged node status about every 5 minutes.
  - The Lease is written every 10 seconds, the node's status every 5 minutes, and a Pod's status only when it changes.
  - The counts are 60, 2 and 0. The node is NotReady after about 50 seconds, and the container keeps running.
simplified:
  - Nothing changes on this node. A real node's status is also written when an image is pulled or memory runs low.
