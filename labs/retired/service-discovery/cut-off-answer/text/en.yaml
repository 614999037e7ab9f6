terms:
  - { term: headless Service, chinese: 无头服务 }
  - { term: DNS, chinese: 域名系统 }
  - { term: truncation, chinese: 截断 }
predictions:
  packets:
    ask: Order the steps of a lookup whose response is too large for UDP.
    options:
      udp-query: Query over UDP
      truncated: Truncated response (TC) over UDP
      handshake: TCP handshake
      tcp-query: Query over TCP
      full-answer: Complete response over TCP
  largest:
    ask: How many addresses fit in a UDP response to a classic client?
  transport:
    ask: Which protocol carries the complete response?
    options:
      "20": 20 Pods
      "40": 40 Pods
      "100": 100 Pods
      plain: Classic client
      edns: With EDNS
      udp: UDP
      tcp: TCP
checks:
  packets:
    title: Order of the steps
    proves: The client tries UDP first, and repeats the query over TCP if the response is truncated.
  largest:
    title: Number of addresses
    proves: With one more Pod, each lookup by a classic client needs a TCP connection.
  transport:
    title: Protocol for each size
    proves: DNS needs both protocols, so a firewall that allows only UDP works until a response grows.
messages:
  packets:
    expected: “{first}” before “{second}”
    observed: the opposite order
    next: Each step is a reaction to the one before. Consider what the client knows at that point.
  packets/tcp-first:
    expected: “{first}” before “{second}”
    observed: the opposite order
    next: The client cannot know the size of the response in advance, so it starts with UDP, which is cheaper.
  packets/rest-only:
    expected: “{first}” before “{second}”
    observed: the opposite order
    next: The server does not remember the first query, so the client has to send it again.
  largest:
    expected: "{expected}"
    observed: "{answered}"
    next: Subtract the header and the question from 512, divide by 16, and round down.
  largest/whole-packet:
    expected: "{expected}"
    observed: "{answered}"
    next: That is 512 divided by 16, but the header and the question also count. Subtract their 48 bytes first.
  transport:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The response takes 48 bytes plus 16 per address. Compare that with this client's limit.
  transport/udp-only:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: This response exceeds the client's UDP limit. Calculate 48 bytes plus 16 per address, and compare.
hints:
  - The client starts with UDP. It changes protocol only after the server reports truncation.
  - 512 − 12 − 36 leaves 464 bytes for addresses, at 16 bytes each.
  - 29 addresses fit. With 20 Pods both clients use UDP, with 40 only the classic client needs TCP, and with 100 both do.
simplified:
  - The endpoints are listed in a handwritten EndpointSlice. DNS treats them like the addresses of real Pods.
