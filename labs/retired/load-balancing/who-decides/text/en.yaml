terms:
  - { term: layer, chinese: 层 }
  - { term: load balancing, chinese: 负载均衡 }
steps:
  anew/request: An internet client requested `/cart` through a bond hashing MAC addresses (layer 2), a router hashing IP addresses (3), a load balancer using addresses and ports (4) and a reverse proxy (7).
  anew/url, anew/connection: Layer 2 uses MAC addresses, layer 3 IP addresses, and layer 4 addresses and ports. Layer 7 reads each request.
  anew/client, anew/neighbour: The layer 2 bond is on the link behind the border router, through which all internet traffic arrives.
predictions:
  anew:
    ask: Which layers could choose differently than for the first request?
    options:
      "2": layer 2
      "3": layer 3
      "4": layer 4
      "7": layer 7
      request: The same URL, on the same connection
      url: Another URL, on the same connection
      connection: A new connection from the same client
      client: A different client on the internet
      neighbour: A client on the bonded link itself, not on the internet
checks:
  same-connection:
    title: Requests on the same connection
    proves: Only a layer 7 proxy sees the individual requests within a connection.
  new-connection:
    title: A new connection
    proves: A new connection has a different source port, which is visible from layer 4 up.
  others:
    title: Different senders
    proves: All internet clients arrive with the border router's MAC address, but a neighbor has its own.
messages:
  same-connection:
    expected: "{row}, {column}: {expected}"
    observed: "{answered}"
    next: The MAC addresses, IP addresses and ports are the same as before. Which layer can see that this is a new request?
  same-connection/per-request:
    expected: "{row}, {column}: {expected}"
    observed: "{answered}"
    next: A layer 4 load balancer chooses once per connection, and every later packet follows that choice. Check whether the five-tuple has changed.
  same-connection/urls:
    expected: "{row}, {column}: {expected}"
    observed: "{answered}"
    next: A router does not read the URL. Check whether the IP addresses have changed.
  new-connection:
    expected: "{row}, {column}: {expected}"
    observed: "{answered}"
    next: Only the source port and the request differ. Mark the layers that read either of them.
  new-connection/ports:
    expected: "{row}, {column}: {expected}"
    observed: "{answered}"
    next: This router hashes only the two IP addresses, so all connections of one client take the same path. Mark the layers that see ports or requests.
  others:
    expected: "{row}, {column}: {expected}"
    observed: "{answered}"
    next: This sender has a different IP address. Work out whether its frames also have a different source MAC address on the bonded link.
  others/far:
    expected: "{row}, {column}: {expected}"
    observed: "{answered}"
    next: Each router builds a new frame, so all internet traffic has the border router's MAC address as its source. Only senders on the link itself look different at layer 2.
hints:
  - "For each row, list what differs from the first request: MAC address, IP address, port or request."
  - If one layer can see a difference, every higher layer can also choose differently.
  - "From top to bottom: 7; 7; 4 and 7; 3, 4 and 7; all four."
simplified:
  - The lab uses the default hash policies of Linux. Bonds and routers can be configured to hash ports as well.
