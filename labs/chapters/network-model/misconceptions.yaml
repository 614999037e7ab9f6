all-must-connect:
  claims: [000-84, 003-19]
  source: https://kubernetes.io/docs/concepts/services-networking/
  counterexample: network-model-policy
answered-means-no-nat:
  claims: [000-91, 003-19]
  source: https://kubernetes.io/docs/concepts/services-networking/
  counterexample: network-model-masqueraded
client-is-always-seen:
  claims: [000-88, 003-21]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  counterexample: ingress-sender
service-hides-the-client:
  claims: [000-91]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  counterexample: network-model-service
flat-is-one-link:
  claims: [000-84]
  source: https://kubernetes.io/docs/concepts/services-networking/
  counterexample: network-model-routers
one-ip-each:
  claims: [000-51, 000-85, 000-86]
  source: https://kubernetes.io/docs/concepts/services-networking/
  counterexample: network-model-addresses
docker-gives-addresses:
  claims: [000-87]
  source: https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/
  counterexample: network-model-device
ports-clash:
  claims: [000-90]
  source: https://kubernetes.io/docs/concepts/services-networking/
  counterexample: network-model-same-port
every-node-must:
  claims: [003-20, 000-92]
  source: https://kubernetes.io/docs/concepts/services-networking/
  counterexample: network-model-far-node
network-is-built-in:
  claims: [001-18, 003-18]
  source: https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/
  counterexample: network-model-without-plugin
