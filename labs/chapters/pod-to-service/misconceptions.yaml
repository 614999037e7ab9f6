somebody-has-the-address:
  claims: [003-94]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  counterexample: service-asked-by-arp
client-sees-the-pod:
  claims: [003-83, 003-101]
  source: https://man7.org/linux/man-pages/man8/iptables-extensions.8.html
  counterexample: service-judged
translated-late:
  claims: [003-95]
  source: https://man7.org/linux/man-pages/man8/iptables.8.html
  counterexample: service-hook
service-is-a-machine:
  claims: [003-100]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  counterexample: service-sender
every-packet-is-judged:
  claims: [003-96]
  source: https://man7.org/linux/man-pages/man8/iptables-extensions.8.html
  counterexample: service-judged
all-nodes-remember:
  claims: [003-98]
  source: https://man7.org/linux/man-pages/man8/iptables-extensions.8.html
  counterexample: service-memory
self-call-is-easy:
  claims: [000-91]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  counterexample: service-self-call
balances-requests:
  claims: [003-97]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  counterexample: service-kept
client-is-remembered:
  claims: [003-97]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  counterexample: service-fresh
silence-means-no-pods:
  claims: [003-72]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  counterexample: service-empty
one-rule-per-service:
  claims: [003-89]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  counterexample: service-rules
ready-means-well:
  claims: [003-75]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  counterexample: service-hung
terminating-gets-nothing:
  claims: [002-31]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  counterexample: service-terminating
address-is-forever:
  claims: [003-73]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: service-made-again
