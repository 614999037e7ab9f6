title: CoreDNS forwards to itself
change: The Corefile was changed to forward to `127.0.0.53`, the address of a workstation's resolver, and the Pods of CoreDNS were replaced.
explanation: >-
  Inside its Pod, every loopback address is CoreDNS itself. Its `loop` plugin sends a test query at startup, saw it come back, and stopped
  the server. Without CoreDNS, no name of a Service could be resolved. Forward to `/etc/resolv.conf` or to a real name server.
diagnosis:
  - The API cannot resolve the name of a Service.
  - CoreDNS exits because it has detected a loop.
  - It forwards queries to a loopback address.
wrong:
  no-loop-plugin: That plugin only reports a problem. Without it, queries for outside names circle until CoreDNS runs out of memory.
