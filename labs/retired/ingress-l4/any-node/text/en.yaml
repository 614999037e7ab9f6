terms:
  - { term: NodePort, chinese: 节点端口 }
  - { term: firewall, chinese: 防火墙 }
predictions:
  places:
    ask: Does the wiki respond at each address?
    options:
      near: worker-1:30080, from outside
      far: worker-2:30080, from outside
      loopback-iptables: 127.0.0.1:30080, on worker-1 (iptables)
      loopback-nftables: 127.0.0.1:30080, on worker-2 (nftables)
      answers: Responds?
  listener:
    ask: "`ssh worker-1 ss -lnt` lists the listening sockets. Does it include port 30080?"
checks:
  places:
    title: Where the node port responds
    proves: Every node forwards the port, with or without a Pod. Loopback works in iptables mode but not in nftables mode.
  listener:
    title: Listening sockets on the node
    proves: Kernel rules redirect the packets, so no process needs to listen.
  range:
    title: You requested port 80
    proves: Node ports have their own range, which avoids conflicts with the node's processes.
  taken:
    title: You requested port 30080
    proves: A node port belongs to one Service across the whole cluster.
  open:
    title: shop responds on an allowed port
    proves: You can request a specific free port, and it opens on every node.
messages:
  places:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Test it from outside with `curl -m 1 http://worker-2:30080/`, and on a node with `ssh worker-1 curl -m 1 http://127.0.0.1:30080/`.
  places/only-with-pod:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Every node has rules for the port and forwards connections to the Pod's node. Try `curl -m 1 http://worker-2:30080/`.
  places/everywhere:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: In nftables mode, node ports are not served on loopback. Try `ssh worker-2 curl -m 1 http://127.0.0.1:30080/`.
  listener:
    expected: "{expected}"
    observed: you answered {answered}
    next: Run `ssh worker-1 ss -lnt` and look for port 30080.
  listener/yes:
    expected: "{expected}"
    observed: you answered {answered}
    next: Kernel rules rewrite the packets before they could reach a socket on the node. Confirm it with `ssh worker-1 ss -lnt`.
  range:
    expected: the API server's error message
    observed: "{found} commands, none with that message"
    next: None of your commands produced this error. Run the command from the task with `nodePort` 80.
  taken:
    expected: the API server's error message
    observed: "{found} commands, none with that message"
    next: None of your commands produced this error. Run the command from the task with `nodePort` 30080, which `wiki` already has.
  open:
    expected: shop on port 30080, 30081 or 30082 of both nodes
    next: Read `PORT(S)` in `kubectl get services`, and compare it with the ports that the firewall allows.
  open/silent:
    expected: “shop” from both nodes
    observed: a different response, or none, on port {found}
    next: The port is allowed but does not reach the Pod from both nodes. Check the selector, the target port (5678) and the traffic policy with `kubectl describe service shop`.
phrases:
  no-port: it has no node port
  port: its node port is {found}
hints:
  - The first two requests are meant to fail. Change only the `nodePort` value between attempts.
  - A node port must be between 30000 and 32767, and not used by another Service.
  - Port 30081 is free. In the table, only loopback in nftables mode fails, and no process listens on the port.
simplified:
  - The firewall is not simulated, so every port is reachable from this terminal.
