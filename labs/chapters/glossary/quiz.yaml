layer-four:
  claims: [003-166, 003-167]
  asks: recall
  source: https://www.rfc-editor.org/rfc/rfc1122
  options: [all, tcp, http]
  right: all
  misconceptions: { tcp: ports-are-used-up, http: everything-uses-eth0 }
  section: load-balancing#four-layers-in-every-request

same-port:
  kind: predict-run
  claims: [003-171, 003-172]
  experiment: glossary-same-port
  options: [nothing, port, address]
  right: port
  misconceptions: { nothing: addresses-only, address: addresses-only }
  section: nat-and-ports

other-server:
  kind: predict-run
  claims: [003-173]
  experiment: glossary-other-server
  options: [another, refused, kept]
  right: kept
  misconceptions: { another: ports-are-used-up, refused: ports-are-used-up }
  section: in-and-out#nat-and-ports

learned:
  kind: predict-run
  claims: [003-183, 003-184]
  experiment: glossary-learned
  options: [sender, nobody, receiver]
  right: sender
  misconceptions: { nobody: learns-destinations, receiver: learns-destinations }
  section: network-model#how-a-bridge-learns

on-a-device:
  claims: [003-191, 003-199]
  experiment: glossary-on-a-device
  options: [all, iptables, ipvs]
  right: ipvs
  misconceptions: { all: always-on-a-device, iptables: always-on-a-device }
  section: kube-proxy#ipvs-mode

record:
  kind: predict-run
  claims: [003-201, 003-202]
  experiment: glossary-record
  options: [port, nothing, pod]
  right: port
  misconceptions: { nothing: dns-is-addresses, pod: dns-is-addresses }
  section: service-discovery#the-clusters-zone

localhost:
  kind: predict-run
  claims: [003-177, 003-180]
  experiment: glossary-localhost
  options: [eth0, lo, cni0]
  right: lo
  misconceptions: { eth0: everything-uses-eth0, cni0: everything-uses-eth0 }
  section: ip-classes#special-addresses

block:
  claims: [003-185, 003-186, 003-187, 003-188]
  experiment: glossary-block
  options: [192.0.2.200, 192.0.2.100, 192.0.2.200 and 192.0.2.100]
  right: 192.0.2.100
  misconceptions: { 192.0.2.200: prefix-ends-at-a-dot, 192.0.2.200 and 192.0.2.100: prefix-ends-at-a-dot }
  section: ip-classes#networks-masks-and-cidr

pair:
  kind: predict-run
  claims: [003-181, 003-182]
  experiment: glossary-pair
  options: [gone, stays, refused]
  right: gone
  misconceptions: { stays: end-stays, refused: end-stays }

full:
  kind: predict-run
  claims: [003-196, 003-197, 003-198]
  experiment: glossary-full
  options: [answered, refused, dropped]
  right: dropped
  misconceptions: { answered: table-makes-room, refused: table-makes-room }
  section: kube-proxy#troubleshooting

successor:
  claims: [003-193, 003-200]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  options: [ipvs, nftables, iptables]
  right: nftables
  misconceptions: { ipvs: always-on-a-device, iptables: table-makes-room }
  section: in-production

only-cluster-ip:
  claims: [003-191]
  source: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
  options: [routes, service, dns]
  right: service
  section: debug-a-path

reply-seen:
  claims: [003-167]
  source: https://www.rfc-editor.org/rfc/rfc9293
  options: [back, there, port]
  right: back
  section: packet#whole-trip

empty-capture:
  claims: [003-176]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  options: [lost, rules, nothing]
  right: nothing
  section: packet#whole-trip

from-the-node:
  claims: [003-192]
  source: https://man7.org/linux/man-pages/man8/iptables.8.html
  options: [firewall, listen, forwarding]
  right: listen
  section: debug-a-path

behind-a-proxy:
  claims: [003-169]
  source: https://www.rfc-editor.org/rfc/rfc9110
  options: [backend, front, node]
  right: backend
  section: from-end-to-end

second-fault:
  claims: [003-167]
  source: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
  options: [undo, size, port]
  right: port
  section: ip-classes#read-the-error
