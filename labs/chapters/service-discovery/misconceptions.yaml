every-service-appears:
  claims: [000-28]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: discovery-empty-namespace
variables-need-tcp:
  claims: [000-31]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: discovery-udp-variable
port-is-a-number:
  claims: [000-34]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: discovery-port-variable
links-off-hides-all:
  claims: [000-28]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: discovery-links-off
links-off-stops-names:
  claims: [000-28]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: discovery-links-off-by-name
variables-follow:
  claims: [000-29]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: discovery-late-variable
needs-a-new-pod:
  claims: [000-29]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: discovery-after-restart
short-name-everywhere:
  claims: [000-17]
  source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
  counterexample: discovery-other-namespace
service-needs-names:
  claims: [000-33]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  counterexample: discovery-without-names
connections-need-the-service:
  claims: [000-33]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  counterexample: discovery-open-connection
names-never-age:
  claims: [000-27]
  source: https://www.rfc-editor.org/rfc/rfc1035
  counterexample: discovery-time-to-live
kubedns-answers:
  claims: [000-30]
  source: https://kubernetes.io/docs/tasks/administer-cluster/coredns/
  counterexample: discovery-who-answers
dns-is-udp:
  claims: [000-32]
  source: https://www.rfc-editor.org/rfc/rfc7766
  counterexample: discovery-cut-off
tcp-at-once:
  claims: [000-32]
  source: https://www.rfc-editor.org/rfc/rfc7766
  counterexample: discovery-cut-off
rest-follows:
  claims: [000-32]
  source: https://www.rfc-editor.org/rfc/rfc7766
  counterexample: discovery-cut-off
