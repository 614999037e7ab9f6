every-balancer-reads-urls:
  claims: [000-69, 000-70]
  source: https://manpages.debian.org/bookworm/ipvsadm/ipvsadm.8.en.html
  counterexample: load-balancing-same-connection
layer-4-balances-requests:
  claims: [000-69]
  source: https://manpages.debian.org/bookworm/ipvsadm/ipvsadm.8.en.html
  counterexample: load-balancing-same-connection
routers-read-ports:
  claims: [000-68]
  source: https://docs.kernel.org/networking/ip-sysctl.html
  counterexample: data-center-one-client
frames-come-from-afar:
  claims: [000-67]
  source: https://docs.kernel.org/networking/bonding.html
  counterexample: load-balancing-new-client
all-through-the-core:
  claims: [000-61, 000-63]
  source: https://www.rfc-editor.org/rfc/rfc4632
  counterexample: load-balancing-same-rack
answers-go-straight:
  claims: [000-67]
  source: https://manpages.debian.org/bookworm/ipvsadm/ipvsadm.8.en.html
  counterexample: load-balancing-nat-reply
answers-come-back:
  claims: [000-67]
  source: https://manpages.debian.org/bookworm/ipvsadm/ipvsadm.8.en.html
  counterexample: load-balancing-dr-reply
balancers-rewrite-addresses:
  claims: [000-67]
  source: https://manpages.debian.org/bookworm/ipvsadm/ipvsadm.8.en.html
  counterexample: load-balancing-dr-address
two-may-answer:
  claims: [000-67]
  source: https://docs.kernel.org/networking/ip-sysctl.html
  counterexample: load-balancing-needs-address
node-port-is-a-listener:
  claims: [000-74]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: load-balancing-listener
any-port-will-do:
  claims: [000-75]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: load-balancing-port-80
node-port-needs-a-pod:
  claims: [000-74]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: load-balancing-empty-node
ingress-works-alone:
  claims: [000-79]
  source: https://kubernetes.io/docs/concepts/services-networking/ingress/
  counterexample: load-balancing-no-controller
balancers-are-free:
  claims: [000-73, 000-77]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: load-balancing-second-address
containers-are-balanced:
  claims: [000-06]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: load-balancing-one-pod
headless-balances:
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: load-balancing-headless
