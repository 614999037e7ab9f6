terms:
  - { term: destination NAT, chinese: 目标地址转换 }
  - { term: source NAT, chinese: 源地址转换 }
  - { term: IP forwarding, chinese: IP 转发 }
  - { term: virtual IP, chinese: 虚拟 IP }
predictions:
  places:
    ask: Where does it happen?
    options:
      destination-nat: "Destination NAT: a rule rewrites the destination"
      source-nat: "Source NAT: a rule rewrites the source"
      memory: "Connection tracking: a reply is translated back"
      default-route: "Default route: no more specific route matches"
      forwarding: "IP forwarding: a packet for another host is passed on"
      bridge: "Bridging: a bridge delivers the frame to a Pod"
      virtual: "Virtual IP: the destination is 10.96.0.50"
      public: "Public address: the source is 203.0.113.11"
      client: client
      worker-1: worker-1
      worker-2: worker-2
      gateway: gateway
checks:
  nat:
    title: Address translation
    proves: The client's node rewrites the Service's address, and both it and the gateway rewrite the source of egress traffic.
  ways:
    title: Routing and bridging
    proves: Routes carry a packet between networks, and a bridge delivers it within one.
  addresses:
    title: Where each address appears
    proves: A cluster IP goes no further than the client's node.
messages:
  nat:
    expected: "{row} at {column}: {expected}"
    observed: you answered {answered}
    next: The Service connection needs one translation and the internet connection needs two. Each device that translates a request also translates its reply.
  nat/source-changes:
    expected: no destination NAT at the gateway
    observed: you marked it
    next: The server's address is correct from the start. Consider which address must change so that the server can reply.
  ways:
    expected: "{row} at {column}: {expected}"
    observed: you answered {answered}
    next: A frame for the Pod's gateway goes up to the node's routing table. The bridge selects a port only when it delivers a frame to a Pod.
  addresses:
    expected: "{row} at {column}: {expected}"
    observed: you answered {answered}
    next: Write down the packet's source and destination after each translation.
  addresses/not-a-machine:
    expected: no packet for 10.96.0.50 on worker-2
    observed: you marked it
    next: The client's node replaces the cluster IP, so worker-2 receives a packet for the Pod's address.
hints:
  - For each connection, write down the first packet's source and destination at each place that it passes.
  - worker-1 applies DNAT to the Service connection and SNAT to the internet connection. The gateway applies SNAT again.
  - "Row by row: worker-1; worker-1 and gateway; worker-1 and gateway; client and worker-1; both nodes and gateway; worker-2; client and worker-1; gateway."
simplified:
  - You can trace packets through the simulated gateway, which is not possible in a real cloud.
