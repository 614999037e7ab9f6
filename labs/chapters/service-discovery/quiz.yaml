four:
  claims: [000-26, 000-33]
  source: https://blog.csdn.net/huakai_sun/article/details/82378856
  options: [four-ways, layer-four, four-steps]
  right: layer-four
  misconceptions: { four-ways: every-service-appears, four-steps: tcp-at-once }
  section: troubleshooting

empty-namespace:
  kind: predict-run
  claims: [000-28]
  experiment: discovery-empty-namespace
  options: [more, only-kubernetes, none]
  right: only-kubernetes
  misconceptions: { more: every-service-appears, none: links-off-hides-all }
  section: environment-variables

port-variable:
  kind: predict-output
  claims: [000-34]
  experiment: discovery-port-variable
  options: [number, nothing, url]
  right: url
  misconceptions: { number: port-is-a-number, nothing: port-is-a-number }
  section: environment-variables

udp-service:
  claims: [000-31]
  experiment: discovery-udp-variable
  options: [udp, tcp, no-variables]
  right: udp
  misconceptions: { tcp: variables-need-tcp, no-variables: variables-need-tcp }
  section: environment-variables

late-service:
  kind: predict-run
  claims: [000-29]
  experiment: discovery-late-variable
  options: [there, missing, empty]
  right: missing
  misconceptions: { there: variables-follow, empty: variables-follow }
  section: environment-variables

after-restart:
  claims: [000-29]
  experiment: discovery-after-restart
  options: [missing, only-for-new, there]
  right: there
  misconceptions: { missing: needs-a-new-pod, only-for-new: needs-a-new-pod }
  section: environment-variables

links-off:
  kind: predict-run
  claims: [000-28]
  experiment: discovery-links-off-by-name
  options: [found, missing, by-address]
  right: found
  misconceptions: { missing: links-off-stops-names, by-address: links-off-stops-names }
  section: environment-variables

without-names:
  kind: predict-run
  claims: [000-33]
  experiment: discovery-without-names
  options: [neither, by-address, both]
  right: by-address
  misconceptions: { neither: service-needs-names, both: names-never-age }
  section: debug-a-path

other-namespace:
  claims: [000-17]
  experiment: discovery-other-namespace
  options: [web, neither, web-default]
  right: web-default
  misconceptions: { web: short-name-everywhere, neither: every-service-appears }
  section: environment-variables

who-answers:
  claims: [000-17, 000-30]
  asks: recall
  experiment: discovery-who-answers
  options: [kubedns, coredns, etcd]
  right: coredns
  misconceptions: { kubedns: kubedns-answers, etcd: etcd/discovery }
  section: coredns-and-the-corefile

open-connection:
  kind: predict-run
  claims: [000-33]
  experiment: discovery-open-connection
  options: [goes-on, breaks, other-pod]
  right: goes-on
  misconceptions: { breaks: connections-need-the-service, other-pod: connections-need-the-service }
  section: kube-proxy#a-rule-change-does-not-move-a-running-flow

time-to-live:
  kind: number
  claims: [000-27]
  experiment: discovery-time-to-live
  unit: s
  right: 30
  tolerance: 1
  misconceptions: [[0, names-never-age]]
  section: when-the-address-changes

cut-off:
  kind: predict-output
  claims: [000-32]
  experiment: discovery-cut-off
  options: [cut-off, in-parts, again-by-tcp]
  right: again-by-tcp
  misconceptions: { cut-off: dns-is-udp, in-parts: rest-follows }
  section: when-lookups-fail

layers:
  kind: match
  claims: [000-31, 000-33]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  left: [read-variable, ask-dns, connect, request]
  options: [no-network, transport, application]
  pairs: { read-variable: no-network, ask-dns: application, connect: transport, request: application }
  misconception: variables-need-tcp
  section: troubleshooting
