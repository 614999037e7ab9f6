cluster-ip-is-routed:
  claims: [002-02]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: in-and-out-cluster-ip
node-port-is-public:
  claims: [002-02]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: in-and-out-node-port
ingress-for-everything:
  claims: [002-03]
  source: https://kubernetes.io/docs/concepts/services-networking/ingress/
  counterexample: in-and-out-own-protocol
ingress-without-controller:
  claims: [002-03]
  source: https://kubernetes.io/docs/concepts/services-networking/ingress/
  counterexample: in-and-out-no-controller
policy-opens-doors:
  claims: [002-05]
  source: https://kubernetes.io/docs/concepts/services-networking/network-policies/
  counterexample: in-and-out-first-policy
controller-is-above-policies:
  claims: [002-05]
  source: https://kubernetes.io/docs/concepts/services-networking/network-policies/
  counterexample: in-and-out-closed-controller
policy-closes-both-ways:
  claims: [002-08]
  source: https://kubernetes.io/docs/concepts/services-networking/network-policies/
  counterexample: in-and-out-way-out
every-look-needs-a-service:
  claims: [002-07]
  source: https://kubernetes.io/docs/tasks/access-application-cluster/port-forward-access-application-cluster/
  counterexample: in-and-out-forward
app-holds-the-certificate:
  claims: [002-04]
  source: https://kubernetes.io/docs/concepts/services-networking/ingress/
  counterexample: in-and-out-tls
