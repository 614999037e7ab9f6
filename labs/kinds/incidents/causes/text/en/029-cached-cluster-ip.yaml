title: A proxy that remembers a Service's old address
change: The Service `<<api>>` was deleted and created again, which gave it a new ClusterIP.
explanation: >-
  nginx resolves the name in `proxy_pass` once, when it reads its configuration. It kept connecting to the old ClusterIP, for which no node
  had a rule any more, so the packets were lost. Restart or reload the front end. To keep a Service's address, change the Service in place.
diagnosis:
  - The front end times out, and logs the address that it tried.
  - The API's Service is younger than the others, and has another address.
wrong:
  restart-dns: CoreDNS was healthy and its answers were correct. Restarting it does not make a client ask again.
