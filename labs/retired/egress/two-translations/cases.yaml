right:
  rows-reversed:
    says: the last row first
    answers:
      hops:
        node-back: { us: pod }
        gateway-back: { us: node }
        gateway-out: { us: public }
        node-out: { us: node }
        pod-out: { us: pod }
  columns-reversed:
    says: the last column first
    answers: { who/node: { author: plugin, hook: postrouting } }
  capitals-in-cells:
    says: capital letters in the cells
    answers:
      hops:
        pod-out: { us: POD }
        node-out: { us: NODE }
        gateway-out: { us: PUBLIC }
        gateway-back: { us: NODE }
        node-back: { us: POD }
      who/node/hook: POSTROUTING
      who/node/author: PLUGIN

wrong:
  hops-node-out-us-pod:
    says: "node-out/us: pod"
    answers: { hops/node-out/us: pod }
    fails: hops
    message: hops/pod-everywhere
  hops-node-out-us-public:
    says: "node-out/us: public"
    answers: { hops/node-out/us: public }
    fails: hops
    message: hops/once
  hops-gateway-back-us-pod:
    says: "gateway-back/us: pod"
    answers: { hops/gateway-back/us: pod }
    fails: hops
    message: hops/once
  hops-gateway-out-us-node:
    says: "gateway-out/us: node"
    answers: { hops/gateway-out/us: node }
    fails: hops
  who-node-hook-prerouting:
    says: "node/hook: prerouting"
    answers: { who/node/hook: prerouting }
    fails: who
    message: who/too-early
  who-node-author-proxy:
    says: "node/author: proxy"
    answers: { who/node/author: proxy }
    fails: who
    message: who/proxy
  who-node-author-gateway: { says: "node/author: gateway", answers: { who/node/author: gateway }, fails: who }
  no-need:
    says: it works without
    answers: { without: answered }
    fails: without
    message: without/answered
  partner-drops:
    says: the partner drops it
    answers: { without: partner }
    fails: without
    message: without/partner
  node-drops: { says: the node drops it, answers: { without: node }, fails: without, message: without/node }
evidence:
  hops: { recording: test/parity/data/keys/real-network.txt }
  who:
    source: "https://github.com/kubernetes/website/blob/0189ae0f6bf2/content/en/docs/tasks/administer-cluster/ip-masq-agent.md"
  without:
    source: "https://github.com/kubernetes/website/blob/0189ae0f6bf2/content/en/docs/tasks/administer-cluster/ip-masq-agent.md"
