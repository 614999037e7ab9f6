right:
  rows-reversed:
    says: the last row first
    answers:
      hops:
        client-in: { source: service, destination: client }
        node-in: { source: shop, destination: client }
        shop-out: { source: shop, destination: client }
        shop-in: { source: client, destination: shop }
        node-out: { source: client, destination: shop }
        client-out: { source: client, destination: service }
      changes: { back: { hook: postrouting, why: connection }, there: { hook: prerouting, why: rule } }
      known: { worker-2: { sees: pod }, worker-1: { sees: both } }
  columns-reversed:
    says: the last column first
    answers:
      hops:
        client-out: { destination: service, source: client }
        node-out: { destination: shop, source: client }
        shop-in: { destination: shop, source: client }
        shop-out: { destination: client, source: shop }
        node-in: { destination: client, source: shop }
        client-in: { destination: client, source: service }
      changes/there: { why: rule, hook: prerouting }
      changes/back: { why: connection, hook: postrouting }
  capitals-in-cells:
    says: capital letters in the cells
    answers:
      hops:
        client-out: { source: CLIENT, destination: SERVICE }
        node-out: { source: CLIENT, destination: SHOP }
        shop-in: { source: CLIENT, destination: SHOP }
        shop-out: { source: SHOP, destination: CLIENT }
        node-in: { source: SHOP, destination: CLIENT }
        client-in: { source: SERVICE, destination: CLIENT }
      changes/there/hook: PREROUTING
      changes/there/why: RULE
      changes/back/hook: POSTROUTING
      changes/back/why: CONNECTION
      known/worker-1/sees: BOTH
      known/worker-2/sees: POD

wrong:
  hops-client-out-destination-shop:
    says: "client-out/destination: shop"
    answers: { hops/client-out/destination: shop }
    fails: there
    message: there/client-chooses
  hops-node-out-destination-service:
    says: "node-out/destination: service"
    answers: { hops/node-out/destination: service }
    fails: there
    message: there/late
  hops-node-out-source-node:
    says: "node-out/source: node"
    answers: { hops/node-out/source: node }
    fails: there
    message: there/as-node
  hops-shop-in-source-service:
    says: "shop-in/source: service"
    answers: { hops/shop-in/source: service }
    fails: there
  hops-client-in-source-shop:
    says: "client-in/source: shop"
    answers: { hops/client-in/source: shop }
    fails: back
    message: back/stranger
  hops-shop-out-source-service:
    says: "shop-out/source: service"
    answers: { hops/shop-out/source: service }
    fails: back
    message: back/pod-pretends
  hops-shop-out-destination-service:
    says: "shop-out/destination: service"
    answers: { hops/shop-out/destination: service }
    fails: back
    message: back/through-service
  hops-node-in-source-service:
    says: "node-in/source: service"
    answers: { hops/node-in/source: service }
    fails: back
  changes-there-hook-postrouting:
    says: "there/hook: postrouting"
    answers: { changes/there/hook: postrouting }
    fails: changes
    message: changes/after-routing
  changes-back-why-rule:
    says: "back/why: rule"
    answers: { changes/back/why: rule }
    fails: changes
    message: changes/second-rule
  changes-back-hook-prerouting:
    says: "back/hook: prerouting"
    answers: { changes/back/hook: prerouting }
    fails: changes
  known-worker-2-sees-both:
    says: "worker-2/sees: both"
    answers: { known/worker-2/sees: both }
    fails: known
    message: known/everywhere
  known-worker-1-sees-pod: { says: "worker-1/sees: pod", answers: { known/worker-1/sees: pod }, fails: known }
evidence:
  hops: { recording: test/parity/data/keys/real-network.txt }
  changes: { recording: test/parity/data/keys/real-network.txt }
  known: { recording: test/parity/data/keys/real-network.txt }
