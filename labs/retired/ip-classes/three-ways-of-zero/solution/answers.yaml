hops:
  10.1.200.3: { hop: north }
  10.2.0.1: { hop: east }
  10.0.0.1: { hop: east }
  11.0.0.1: { hop: gateway }
  192.0.2.9: { hop: gateway }
reach: { same-pod: { localhost: yes, pod-ip: yes }, other-pod: { localhost: no, pod-ip: yes } }
packets: { 0.0.0.0: { source: yes, destination: no }, 255.255.255.255: { source: no, destination: yes } }
meanings:
  dhcp-source: no-address-yet
  listen: all-local
  route-prefix: every-destination
  packet-to-it: never
