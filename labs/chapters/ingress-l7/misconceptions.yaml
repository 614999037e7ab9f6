first-rule-wins:
  claims: [003-157]
  source: https://kubernetes.io/docs/concepts/services-networking/ingress/
  counterexample: ingress-longest
prefix-is-text:
  claims: [003-161]
  source: https://kubernetes.io/docs/concepts/services-networking/ingress/
  counterexample: ingress-prefix
star-is-everything:
  claims: [003-161]
  source: https://kubernetes.io/docs/concepts/services-networking/ingress/
  counterexample: ingress-star
group-per-path:
  claims: [003-155]
  source: https://kubernetes-sigs.github.io/aws-load-balancer-controller/latest/how-it-works/
  counterexample: ingress-groups
rule-stands-alone:
  claims: [003-156, 003-157]
  source: https://kubernetes-sigs.github.io/aws-load-balancer-controller/latest/how-it-works/
  counterexample: ingress-rules-in-all
one-connection:
  claims: [003-158]
  source: https://kubernetes.io/docs/concepts/services-networking/ingress/
  counterexample: ingress-sender
always-node-port:
  claims: [003-143, 003-159, 003-160]
  source: https://kubernetes.io/docs/concepts/services-networking/ingress/
  counterexample: ingress-cluster-ip
opens-node-ports:
  claims: [003-148]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: ingress-node-port
header-is-the-visitor:
  claims: [003-162]
  source: https://www.rfc-editor.org/rfc/rfc7239
  counterexample: ingress-forged
object-is-enough:
  claims: [000-79, 004-08]
  source: https://kubernetes.io/docs/concepts/services-networking/ingress-controllers/
  counterexample: ingress-no-controller
any-protocol:
  claims: [002-03]
  source: https://kubernetes.io/docs/concepts/services-networking/ingress/
  counterexample: ingress-protocol
restart-the-proxy:
  claims: [000-78]
  source: https://kubernetes.io/docs/concepts/services-networking/ingress/
  counterexample: ingress-restarted
error-is-an-error:
  claims: [003-142]
  source: https://kubernetes.io/docs/concepts/services-networking/ingress/
  counterexample: ingress-status
