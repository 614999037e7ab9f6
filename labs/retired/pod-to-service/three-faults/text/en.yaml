terms:
  - { term: connection tracking, chinese: 连接跟踪 }
  - { term: bridge, chinese: 网桥 }
predictions:
  causes:
    ask: Why does the client on each node time out?
    options:
      cause: cause
      full: the conntrack table is full
      stranger: the reply has the wrong source
      untracked: the packet is not tracked or translated
      no-endpoint: no Pod is ready
checks:
  causes:
    title: The cause on each node
    proves: Different faults produce the same timeout, and the conntrack table tells them apart.
  worker-1:
    title: Connections from worker-1 succeed
    proves: Each connection needs a conntrack entry, and keeps it for two minutes after closing.
  worker-2:
    title: Connections from worker-2 succeed
    proves: Replies must pass through netfilter, even between two Pods on one bridge.
  worker-3:
    title: Connections from worker-3 succeed
    proves: NAT applies only to tracked packets.
messages:
  workaround:
    expected: the cause to be removed for every Pod on the node
    next: The client connects, but the fault remains. Compare the sysctl settings and the raw table with those of another node.
  causes:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Call the Service from this node's client, then run `conntrack -L` on the node. Check whether the entry is missing or UNREPLIED, and whether the table is full.
  causes/no-endpoint:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: A Service without ready Pods refuses connections at once instead of timing out. `kubectl get pods` shows that these Pods are ready.
  worker-1:
    expected: responses on all 7 connections
    observed: "{lost} of 7 got no response"
    next: Make a call from `client-1`, then run the task's commands on worker-1. Is the connection tracked? Compare with another node.
  worker-1/again:
    expected: responses on all 7 connections
    observed: "{lost} of 7 got no response"
    next: The table filled up again, because closed connections keep their entries for two minutes. Compare nf_conntrack_max with that of another node.
  worker-2:
    expected: responses on all 7 connections
    observed: "{lost} of 7 got no response"
    next: Make a call from `client-2`, then run the task's commands on worker-2. Does conntrack see both directions? Compare with another node.
  worker-3:
    expected: responses on all 7 connections
    observed: "{lost} of 7 got no response"
    next: Make a call from `client-3`, then run the task's commands on worker-3. Is the connection tracked? Compare with another node.
phrases:
  notrack: a NOTRACK rule in the raw table
  unreachable: "{flow} does not reach shop"
hints:
  - After a call, the table is full on worker-1, the entry is UNREPLIED on worker-2, and there is no entry on worker-3.
  - Change two settings with `sysctl -w`, and delete one rule from the raw table with `iptables -t raw -D`.
  - On worker-1, run `sysctl -w net.netfilter.nf_conntrack_max=262144`. On worker-2, run `sysctl -w net.bridge.bridge-nf-call-iptables=1`. On worker-3, run `iptables -t raw -F`.
simplified:
  - The faulty node's table holds only 5 entries. A real node typically allows 131072 or more.
