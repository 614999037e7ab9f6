default-mode:
  claims: [003-84]
  asks: recall
  experiment: proxy-default
  options: [ipvs, iptables, nftables]
  right: iptables
  misconceptions: { ipvs: ipvs-is-default, nftables: ipvs-is-default }
  section: in-production

second-rule:
  kind: predict-output
  claims: [003-76]
  experiment: proxy-second-rule
  options: [half, third, two-thirds]
  right: half
  misconceptions: { third: equal-chances, two-thirds: equal-chances }
  section: more-than-one-backend

own-address:
  kind: predict-run
  claims: [004-75, 003-90]
  experiment: proxy-address
  options: [interface, eth-zero, nowhere]
  right: nowhere
  misconceptions: { interface: address-on-interface, eth-zero: address-on-interface }
  section: when-kube-proxy-stops

turns:
  kind: predict-run
  claims: [003-92]
  experiment: proxy-turns
  options: [two-each, uneven, all-one]
  right: two-each
  misconceptions: { uneven: always-chance, all-one: always-chance }
  section: ipvs-mode

localhost:
  claims: [004-77]
  experiment: proxy-localhost
  options: [both, own-address, neither]
  right: own-address
  misconceptions: { both: node-port-everywhere, neither: node-port-everywhere }
  section: in-production

dead-share:
  kind: number
  claims: [004-76, 003-79]
  experiment: proxy-dead-share
  unit: percent
  right: 50
  tolerance: 2
  misconceptions: [[100, dead-cuts-all], [0, dead-harms-nobody]]
  section: when-kube-proxy-stops

pod-address:
  kind: predict-run
  claims: [000-13]
  experiment: proxy-pod-address
  options: [fails, answers, same-node]
  right: answers
  misconceptions: { fails: carries-pod-traffic, same-node: carries-pod-traffic }
  section: when-kube-proxy-stops

service-field:
  kind: predict-run
  claims: [003-88]
  experiment: proxy-service-field
  options: [this-service, ignored, refused]
  right: refused
  misconceptions: { this-service: mode-per-service, ignored: mode-per-service }
  section: ipvs-mode

userspace:
  kind: predict-run
  claims: [004-78]
  experiment: proxy-userspace
  options: [ends, falls-back, slow]
  right: ends
  misconceptions: { falls-back: userspace-is-there, slow: userspace-is-there }

without-etcd:
  kind: predict-run
  claims: [000-14]
  experiment: proxy-without-etcd
  options: [unknown, works, next-poll]
  right: works
  misconceptions: { unknown: reads-etcd, next-poll: reads-etcd }
  section: when-kube-proxy-stops

file-only:
  claims: [003-88]
  experiment: proxy-file-only
  options: [new, old, both-kinds]
  right: old
  misconceptions: { new: file-is-watched, both-kinds: file-is-watched }
  section: ipvs-mode

ping:
  kind: predict-run
  claims: [004-75]
  experiment: proxy-ping
  options: [answered, node-itself, silent]
  right: silent
  misconceptions: { answered: service-answers-ping, node-itself: service-answers-ping }
  section: troubleshooting

ipvs-log:
  kind: predict-output
  claims: [003-89, 003-91]
  experiment: proxy-ipvs-log
  options: [nothing, praise, warning]
  right: warning
  misconceptions: { nothing: ipvs-has-a-future, praise: ipvs-has-a-future }
  section: ipvs-mode

statuses:
  kind: match
  claims: [003-84, 003-91, 004-78]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  left: [nftables, userspace, iptables, ipvs]
  options: [default, successor, deprecated, removed]
  pairs: { nftables: successor, userspace: removed, iptables: default, ipvs: deprecated }
  misconception: ipvs-has-a-future
  section: in-production
