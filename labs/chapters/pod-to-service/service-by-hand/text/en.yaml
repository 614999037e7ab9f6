terms:
  - { term: destination NAT, chinese: 目标地址转换 }
  - { term: hook, chinese: 钩子 }
steps:
  pods: |-
    Do kube-proxy's job on one node. Over `ssh worker-1`, write an iptables rule that sends its Pods' TCP connections for the virtual address 10.200.0.10:8080 to port 80 of the Pod `web`.

    `kubectl exec client -- curl -m 2 10.200.0.10:8080`
  node: |-
    The Pods get the page, but `worker-1` itself does not. Make 10.200.0.10:8080 lead to `web` for the node too.

    `ssh worker-1 curl -m 2 10.200.0.10:8080`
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
    happened: "Not every Pod reaches `web`: {found}."
    next: Does `worker-1` rewrite the destination before routing, to the address in `kubectl get pod web -o wide` and port 80?
  pods/server:
    expected: "`web` to respond and to log the client's own address"
    happened: "`web` does not see every client's own address: {found}."
    next: Compare the last line of `kubectl logs web` with the client's address.
  node:
    expected: the page of `web` for a request from `worker-1`
    happened: "`worker-1` gets no page from 10.200.0.10:8080."
    next: Which hook do a node's own packets pass? Check that a rule there rewrites this request to the Pod's address and port.
  only:
    expected: only 10.200.0.10:8080 to be redirected
    happened: "Other traffic is redirected too: {found}."
    next: Undo that command, and make each rule match an address, a protocol and a port.
  only/by-hand:
    expected: 10.200.0.10 to exist only in your rules
    happened: 10.200.0.10 now belongs to a Service or an interface.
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
