seen-as:
  kind: predict-run
  claims: [003-122, 003-130]
  experiment: egress-seen-as
  options: [pod, node, public]
  right: public
  misconceptions: { pod: pods-are-seen, node: one-translation }
  section: the-nodes-translation

hook:
  kind: predict-run
  claims: [003-129, 003-175]
  experiment: egress-hook
  options: [prerouting, postrouting, forward]
  right: postrouting
  misconceptions: { prerouting: source-before-routing, forward: source-before-routing }
  section: packet#snat

author:
  claims: [003-124]
  experiment: egress-author
  options: [plugin, kube-proxy, api-server]
  right: plugin
  misconceptions: { kube-proxy: proxy-does-egress, api-server: proxy-does-egress }
  section: packet#snat

without-rule:
  kind: predict-run
  claims: [003-123, 003-128]
  experiment: egress-untranslated
  options: [answered, gateway, partner]
  right: gateway
  misconceptions: { answered: gateway-knows-pods, partner: gateway-knows-pods }
  section: the-nodes-translation

way-back:
  claims: [003-131]
  experiment: egress-way-back
  options: [rule, partner, entry]
  right: entry
  misconceptions: { rule: answers-need-a-rule, partner: pods-are-seen }
  section: the-nodes-translation

private-node:
  kind: predict-run
  claims: [003-120, 003-119]
  experiment: egress-private-node
  options: [nat-gateway, internet-gateway, ingress]
  right: nat-gateway
  misconceptions: { internet-gateway: gateway-is-enough, ingress: gateway-is-enough }
  section: which-address-does-the-server-see

three-nodes:
  kind: number
  claims: [003-122]
  experiment: egress-addresses
  unit: count
  right: 3
  misconceptions: [[1, cluster-has-one-address]]
  section: which-address-does-the-server-see

closed-door:
  kind: predict-run
  claims: [003-117]
  experiment: egress-answers-get-in
  options: [silence, answered, refused]
  right: answered
  misconceptions: { silence: answers-need-an-open-door, refused: answers-need-an-open-door }
  section: the-nodes-translation

between-pods:
  kind: predict-run
  claims: [000-88]
  experiment: egress-between-pods
  options: [pod, node, public]
  right: pod
  misconceptions: { node: one-translation, public: one-translation }
  section: packet#snat

destroys:
  claims: [003-127]
  source: https://man7.org/linux/man-pages/man8/iptables.8.html
  options: [dropped, rewritten, sent-twice]
  right: rewritten
  misconceptions: { dropped: gateway-knows-pods, sent-twice: gateway-knows-pods }
  section: the-nodes-translation
