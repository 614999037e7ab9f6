pods-are-seen:
  claims: [000-88]
  source: https://kubernetes.io/docs/tasks/administer-cluster/ip-masq-agent/
  counterexample: egress-seen-as
one-translation:
  claims: [003-130]
  source: https://kubernetes.io/docs/tasks/administer-cluster/ip-masq-agent/
  counterexample: egress-seen-as
gateway-knows-pods:
  claims: [003-123, 003-128]
  source: https://kubernetes.io/docs/tasks/administer-cluster/ip-masq-agent/
  counterexample: egress-untranslated
source-before-routing:
  claims: [003-129]
  source: https://man7.org/linux/man-pages/man8/iptables-extensions.8.html
  counterexample: egress-hook
proxy-does-egress:
  claims: [003-124]
  source: https://kubernetes.io/docs/tasks/administer-cluster/ip-masq-agent/
  counterexample: egress-author
answers-need-a-rule:
  claims: [003-131]
  source: https://man7.org/linux/man-pages/man8/iptables-extensions.8.html
  counterexample: egress-way-back
answers-need-an-open-door:
  claims: [003-117]
  source: https://man7.org/linux/man-pages/man8/iptables-extensions.8.html
  counterexample: egress-answers-get-in
gateway-is-enough:
  claims: [003-120]
  source: https://kubernetes.io/docs/concepts/services-networking/
  counterexample: egress-private-node
silence-is-a-firewall:
  claims: [003-118]
  source: https://man7.org/linux/man-pages/man8/iptables-extensions.8.html
  counterexample: egress-few-ports
cluster-has-one-address:
  claims: [003-122]
  source: https://kubernetes.io/docs/tasks/administer-cluster/ip-masq-agent/
  counterexample: egress-addresses
