one-change:
  claims: [003-141]
  source: https://kubernetes.io/docs/tutorials/services/source-ip/
  counterexample: balancer-reply-to
direct-reply:
  claims: [003-139]
  source: https://kubernetes.io/docs/tutorials/services/source-ip/
  counterexample: balancer-reply-to
client-is-seen:
  claims: [003-141]
  source: https://kubernetes.io/docs/tutorials/services/source-ip/
  counterexample: balancer-sender
even-per-pod:
  claims: [003-135]
  source: https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/
  counterexample: balancer-share
every-node-serves:
  claims: [003-135, 003-140]
  source: https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/
  counterexample: balancer-local-without-pod
brings-a-balancer:
  claims: [003-133, 004-62]
  source: https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/
  counterexample: balancer-no-cloud
create-again:
  claims: [003-133]
  source: https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/
  counterexample: balancer-made-again
status-is-the-cloud:
  claims: [003-134]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: balancer-by-hand
needs-a-listener:
  claims: [000-74]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  counterexample: balancer-listener
only-with-a-pod:
  claims: [003-145]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: balancer-other-node
any-port:
  claims: [003-144]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: balancer-range
public-by-itself:
  claims: [002-02]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: balancer-address
