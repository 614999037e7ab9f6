headless-has-an-address:
  claims: [003-74, 003-107]
  source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
  counterexample: dns-nobody-ready
names-are-pods:
  claims: [003-107]
  source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
  counterexample: dns-cluster-ip
unready-has-a-name:
  claims: [003-107]
  source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
  counterexample: dns-nobody-ready
every-port-has-a-record:
  claims: [003-108]
  source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
  counterexample: dns-unnamed-port
no-record-is-no-name:
  claims: [003-202]
  source: https://www.rfc-editor.org/rfc/rfc1034
  counterexample: dns-missing-record
every-pod-has-a-name:
  claims: [000-52]
  source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
  counterexample: dns-pod-name
dots-make-it-absolute:
  claims: [003-106]
  source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
  counterexample: dns-queries
last-dot-means-nothing:
  claims: [003-201]
  source: https://www.rfc-editor.org/rfc/rfc1034
  counterexample: dns-dotted
host-network-is-no-matter:
  claims: [003-105]
  source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
  counterexample: dns-host-network
server-writes-the-file:
  claims: [003-105, 003-113]
  source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
  counterexample: dns-who-writes
file-stays:
  claims: [003-105]
  source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
  counterexample: dns-file-by-hand
restart-helps:
  claims: [003-104]
  source: https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/
  counterexample: dns-what-helps
any-server-will-do:
  claims: [003-104]
  source: https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/
  counterexample: dns-loop
reads-etcd:
  claims: [003-114]
  source: https://kubernetes.io/docs/tasks/administer-cluster/coredns/
  counterexample: dns-source
zone-is-a-file:
  claims: [003-110]
  source: https://kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/
  counterexample: dns-new-service
