right:
  rows-reversed:
    says: the last row first
    answers:
      visits:
        local: { seen: outside }
        cluster: { seen: node }
        own-node: { seen: node }
        through-service: { seen: guest }
        other-pod: { seen: guest }
        same-pod: { seen: loopback }
  columns-reversed: { says: the last column first }
  capitals-in-cells:
    says: capital letters in the cells
    answers:
      visits:
        same-pod: { seen: LOOPBACK }
        other-pod: { seen: GUEST }
        through-service: { seen: GUEST }
        own-node: { seen: NODE }
        cluster: { seen: NODE }
        local: { seen: OUTSIDE }

wrong:
  visits-same-pod-seen-shop:
    says: "same-pod/seen: shop"
    answers: { visits/same-pod/seen: shop }
    fails: inside
    message: inside/own-address
  visits-other-pod-seen-node:
    says: "other-pod/seen: node"
    answers: { visits/other-pod/seen: node }
    fails: inside
  visits-through-service-seen-node:
    says: "through-service/seen: node"
    answers: { visits/through-service/seen: node }
    fails: service
    message: service/node
  visits-own-node-seen-outside:
    says: "own-node/seen: outside"
    answers: { visits/own-node/seen: outside }
    fails: node
  visits-cluster-seen-outside:
    says: "cluster/seen: outside"
    answers: { visits/cluster/seen: outside }
    fails: outside
    message: outside/always
  visits-local-seen-node: { says: "local/seen: node", answers: { visits/local/seen: node }, fails: outside }
  visits-cluster-seen-guest:
    says: "cluster/seen: guest"
    answers: { visits/cluster/seen: guest }
    fails: outside
evidence:
  visits: { recording: test/parity/data/keys/real-network.txt }
