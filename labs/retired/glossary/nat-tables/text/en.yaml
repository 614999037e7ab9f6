terms:
  - { term: NAT, chinese: 网络地址转换 }
  - { term: source NAT, chinese: 源地址转换 }
  - { term: connection tracking, chinese: 连接跟踪 }
predictions:
  ports:
    ask: What does the router do with source port 40009?
    options:
      desk-shop: 1. desk calls 198.51.100.7
      phone-shop: 2. phone calls 198.51.100.7
      phone-news: 3. phone calls 198.51.100.8
      tablet-shop: 4. tablet calls 198.51.100.7
      desk-news: 5. desk calls 198.51.100.8
      shared: Shared address
      own: One-to-one NAT
      kept: kept
      another: replaced
  callers:
    ask: With the shared address, how many different source addresses does 198.51.100.7 see?
    options: {}
checks:
  shared:
    title: Ports with a shared address
    proves: When two connections would be identical after translation, the later one gets a different port.
  own:
    title: Ports with one-to-one NAT
    proves: Each host has its own outside address, so the ports cannot conflict.
  callers:
    title: Addresses that the server sees
    proves: The whole network appears as one address.
messages:
  shared:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Write down both addresses and both ports after translation. The port changes if an earlier connection has the same four values, and a host's port that was replaced once stays replaced.
  shared/addresses-only:
    expected: "{row}: another port"
    observed: you answered {answered}
    next: An earlier connection to this server already uses 192.168.64.3:40009, so the router could not tell their replies apart.
  shared/other-server:
    expected: "{row}: the same port"
    observed: you answered {answered}
    next: Port 40009 is in use only for the other server. Replies from this server have a different source, so there is no conflict.
  own:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Each host now has its own outside address. Check whether any two connections can still be identical.
  callers:
    expected: "{expected}"
    observed: you answered {answered}
    next: Make the calls and read the second `dst` of each entry in `conntrack -L`. That is the address that the server sees.
  callers/three:
    expected: "{expected}"
    observed: you answered {answered}
    next: Three hosts call, but the router replaces each source address. Count the addresses that it uses.
hints:
  - The router identifies a TCP connection by both addresses and both ports.
  - Connections 1, 2 and 4 go to one server, so only the first keeps its port. In 3 and 5, each host reuses the translation that it already has.
  - "With a shared address: kept, replaced, replaced, replaced, kept. With one-to-one NAT, all are kept. The server sees one address."
simplified:
  - The home network is built from network namespaces on a node.
