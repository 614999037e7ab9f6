terms:
  - { term: director, chinese: 调度器（LVS） }
  - { term: virtual IP, chinese: 虚拟 IP }
steps:
  packets/nat-request: A client calls the VIP. The director, the server and the router share one link.
  packets/nat-reply: The server replies, and the client expects to hear from the VIP.
  packets/dr-request, packets/dr-reply: With direct routing (DR), the server has the VIP too.
  packets/tun-request: In tunnel mode (TUN), describe the **outer** IP header.
  packets/tun-reply: The server unwraps the client's packet, and replies.
  answers: Before the router can deliver any request, it needs a MAC address.
predictions:
  packets:
    ask: What are the packet's IP addresses, and which machine is its frame addressed to?
    options:
      nat-request: "NAT: request leaves the director"
      nat-reply: "NAT: reply leaves the server"
      dr-request: "DR: request leaves the director"
      dr-reply: "DR: reply leaves the server"
      tun-request: "TUN: request leaves the director"
      tun-reply: "TUN: reply leaves the server"
      from: source IP
      to: destination IP
      frame: frame to
      client: 198.51.100.9 (client)
      virtual: 203.0.113.10 (VIP)
      director: 10.0.0.2 (director)
      server: 10.0.0.11 (server)
      router: 10.0.0.1 (router)
  answers:
    ask: In DR mode, the director and all servers have the VIP. The router sends an ARP request for 203.0.113.10. Which machines should reply?
    options:
      both: All that have the VIP
      director: The director only
      server: The least busy server
checks:
  nat:
    title: NAT mode
    proves: The director rewrites the request's destination, so the reply must return through it to have the VIP restored.
  dr:
    title: Direct routing mode
    proves: Only the frame changes. The server has the VIP and replies to the client directly.
  tun:
    title: Tunnel mode
    proves: The outer header carries the client's packet to the server, across routers if necessary.
  answers:
    title: ARP for the VIP
    proves: Only the director replies, so every request reaches it first.
messages:
  nat:
    expected: "{row}, {column}: {expected}"
    observed: "{answered}"
    next: The director changes only the request's destination, and the server knows nothing about the VIP. Swap the request's addresses to get the reply, then ask which machine must see it next.
  nat/straight:
    expected: "{row}, {column}: {expected}"
    observed: "{answered}"
    next: The client would get a reply from 10.0.0.11, an address that it never contacted, and reject it. Which machine can restore the VIP?
  dr:
    expected: "{row}, {column}: {expected}"
    observed: "{answered}"
    next: Direct routing changes the frame but not the IP header. Start from the client's original packet, and swap its addresses for the reply.
  dr/rewritten:
    expected: "{row}, {column}: {expected}"
    observed: "{answered}"
    next: Rewriting the destination is NAT mode. In DR mode the server has the VIP itself, so both IP addresses stay as the client sent them.
  dr/back:
    expected: "{row}, {column}: {expected}"
    observed: "{answered}"
    next: The server replies from the VIP, so the director has nothing to restore. Where does a server normally send a packet for another network?
  tun:
    expected: "{row}, {column}: {expected}"
    observed: "{answered}"
    next: The outer header has the tunnel's two ends as its addresses. The server removes it and replies to the inner packet, which is the client's original.
  tun/unpacked:
    expected: "{row}, {column}: {expected}"
    observed: "{answered}"
    next: That is the inner header. A packet for the VIP would be routed back to the director, so the outer header needs an address that only the server has.
  tun/back:
    expected: "{row}, {column}: {expected}"
    observed: "{answered}"
    next: Replies do not use the tunnel. The server has the VIP, so it sends the reply like any other packet for another network.
  answers/both:
    expected: "{expected}"
    observed: "{answered}"
    next: The router caches one MAC address for the VIP. If that belongs to a server, all traffic bypasses the load balancer. Which machine must see every request?
  answers/server:
    expected: "{expected}"
    observed: "{answered}"
    next: The router would cache that server's MAC address and send it every connection. Which machine is supposed to choose the server?
hints:
  - The client accepts a reply only if its source is the VIP. For each mode, ask which machine puts the VIP there.
  - Only NAT mode sends the reply through the director. In the other modes, the server hands it to the router.
  - "NAT: client → server, then server → client via the director. DR: client → VIP, then VIP → client. TUN: director → server, then VIP → client."
simplified:
  - The lab leaves out how IPVS chooses a server, which the chapter on kube-proxy covers.
