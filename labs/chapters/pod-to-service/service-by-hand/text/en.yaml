terms:
  - { term: destination NAT, chinese: 目标地址转换 }
  - { term: hook, chinese: 钩子 }
checks:
  pods:
    title: Pods on worker-1 reach web at the virtual IP
    proves: One DNAT rule on the client's node is enough, because conntrack translates the replies.
  node:
    title: The node itself reaches web at the virtual IP
    proves: A node's own packets pass OUTPUT instead of PREROUTING.
  only:
    title: No other address, protocol or port is redirected, and no Service or interface has 10.200.0.10
    proves: A virtual IP needs no interface and no listening process.
messages:
  pods:
    expected: every Pod on `worker-1` to connect to 10.200.0.10:8080
    next: Call from `client`, and check in the Network view (under ⋯) whether `worker-1` changes the destination, and to which address and port.
  pods/server:
    expected: "`web` to respond and to log the client's own address"
    next: Compare the last line of `kubectl logs web` with the client's address, and see in the Network view (under ⋯) which addresses change.
  node:
    expected: the page of `web` for a request from `worker-1`
    next: Call from the node, and compare the hooks in the Network view (under ⋯) with those that a Pod's packet passes.
  only:
    expected: only 10.200.0.10:8080 to be redirected
    next: Run `ssh worker-1 iptables -t nat -S`, and check whether each of your rules names an address, a protocol and a port.
  only/by-hand:
    expected: 10.200.0.10 to exist only in your rules
    next: Remove it from there, and redirect the packets with DNAT.
phrases:
  redirected: "{flow} is redirected to {destination}"
  no-page: no page
  service: a Service with that address
  interface: that address on an interface
hints:
  - The destination has to change before routing, on the client's node. A Pod's packets and the node's own packets arrive at different hooks.
  - "You need the same DNAT rule twice in the `nat` table of `worker-1`: in `PREROUTING` and in `OUTPUT`."
  - Run `ssh worker-1 iptables -t nat -A PREROUTING -d 10.200.0.10 -p tcp --dport 8080 -j DNAT --to-destination 10.244.1.2:80`, then repeat it with `OUTPUT`.
