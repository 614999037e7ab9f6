no-cloud:
  kind: predict-run
  claims: [003-133, 004-62]
  experiment: balancer-no-cloud
  options: [address, pending, refused]
  right: pending
  misconceptions: { address: brings-a-balancer, refused: brings-a-balancer }
  section: who-creates-the-load-balancer

made-again:
  claims: [003-133]
  asks: reason
  experiment: balancer-made-again
  options: [pending, address, other-address]
  right: pending
  misconceptions: { address: create-again, other-address: create-again }
  section: who-creates-the-load-balancer

sender:
  kind: predict-run
  claims: [003-141]
  experiment: balancer-sender
  facts: { policy: Cluster }
  options: [client, node, balancer]
  right: node
  misconceptions: { client: client-is-seen, balancer: client-is-seen }
  variants:
    - facts: { policy: Local }
      options: [client, node, balancer]
      right: client
      misconceptions: { node: client-is-seen, balancer: client-is-seen }
  section: a-load-balancer-in-front-of-the-nodes

reply:
  claims: [003-139]
  asks: reason
  experiment: balancer-reply-to
  options: [balancer, pod, node]
  right: node
  misconceptions: { balancer: direct-reply, pod: one-change }
  section: a-load-balancer-in-front-of-the-nodes

local-without-pod:
  kind: predict-run
  claims: [003-135, 003-140]
  experiment: balancer-local-without-pod
  options: [answered, lost, refused]
  right: lost
  misconceptions: { answered: every-node-serves, refused: needs-a-listener }
  section: keep-the-clients-address-externaltrafficpolicy

share:
  kind: number
  claims: [003-135]
  asks: reason
  experiment: balancer-share
  facts: { first: 2, second: 1, requests: 600 }
  unit: count
  right: 150
  misconceptions: [[200, even-per-pod]]
  variants:
    - facts: { first: 3, second: 1, requests: 1200 }
      unit: count
      right: 200
      misconceptions: [[300, even-per-pod]]
    - facts: { first: 1, second: 3, requests: 800 }
      unit: count
      right: 400
      misconceptions: [[200, even-per-pod]]
  section: keep-the-clients-address-externaltrafficpolicy

other-node:
  kind: predict-run
  claims: [003-136, 003-138, 003-145]
  experiment: balancer-other-node
  options: [answered, refused, redirected]
  right: answered
  misconceptions: { refused: only-with-a-pod, redirected: only-with-a-pod }
  section: a-load-balancer-in-front-of-the-nodes

listener:
  claims: [000-74, 003-146]
  asks: reason
  experiment: balancer-listener
  options: [program, pod, rules]
  right: rules
  misconceptions: { program: needs-a-listener, pod: needs-a-listener }
  section: a-load-balancer-in-front-of-the-nodes

range:
  claims: [003-144]
  experiment: balancer-range
  options: ["443", "31000", "8080"]
  right: "31000"
  misconceptions: { "443": any-port, "8080": any-port }
  section: services#reach-a-service-from-outside

public:
  claims: [002-02]
  asks: reason
  experiment: balancer-address
  options: [port, public, name]
  right: port
  misconceptions: { public: public-by-itself, name: public-by-itself }
  section: services#choose-an-entry-point

status:
  claims: [003-134]
  asks: recall
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  options: [only-ip, node-address, either]
  right: either
  misconceptions: { only-ip: status-is-the-cloud, node-address: public-by-itself }
  section: who-creates-the-load-balancer

targets:
  claims: [003-135, 003-137]
  asks: recall
  source: https://kubernetes-sigs.github.io/aws-load-balancer-controller/
  options: [nodes, both, services]
  right: both
  misconceptions: { nodes: every-node-serves, services: brings-a-balancer }
  section: in-production

unhealthy-targets:
  options: [proxy, nothing, probe]
  right: nothing
  misconceptions: { proxy: every-node-serves }
  source: https://kubernetes.io/docs/tutorials/services/source-ip/
  section: keep-the-clients-address-externaltrafficpolicy

proxy-source:
  options: [proxy, masquerade, restart]
  right: proxy
  source: https://kubernetes.io/docs/tutorials/services/source-ip/
  section: keep-the-clients-address-externaltrafficpolicy
