since:
  claims: [000-30, 003-116]
  asks: recall
  source: https://kubernetes.io/blog/2018/12/03/kubernetes-1-13-release-announcement/
  options: [one-eleven, one-thirteen, never]
  right: one-thirteen
  misconceptions: { one-eleven: service-discovery/kubedns-answers, never: service-discovery/kubedns-answers }
  section: troubleshooting

source:
  claims: [003-110, 003-114]
  experiment: dns-source
  options: [etcd, file, api-server]
  right: api-server
  misconceptions: { etcd: reads-etcd, file: zone-is-a-file }
  section: coredns-and-the-corefile

who-writes:
  claims: [003-105, 003-113]
  experiment: dns-who-writes
  options: [kubelet, coredns, image]
  right: kubelet
  misconceptions: { coredns: server-writes-the-file, image: file-stays }
  section: what-a-pod-asks-for

host-network:
  kind: predict-run
  claims: [003-105]
  experiment: dns-host-network
  options: [cluster, node, nobody]
  right: node
  misconceptions: { cluster: host-network-is-no-matter, nobody: host-network-is-no-matter }
  section: what-a-pod-asks-for

unnamed-port:
  claims: [003-108]
  experiment: dns-unnamed-port
  options: [all, first, named]
  right: named
  misconceptions: { all: every-port-has-a-record, first: every-port-has-a-record }
  section: the-clusters-zone

nobody-ready:
  kind: predict-run
  claims: [003-74, 003-107]
  experiment: dns-nobody-ready
  options: [nothing, cluster-ip, pods]
  right: nothing
  misconceptions: { cluster-ip: headless-has-an-address, pods: unready-has-a-name }
  section: the-clusters-zone

queries:
  kind: number
  claims: [003-106]
  experiment: dns-queries
  facts: { name: www.example.com }
  unit: count
  right: 4
  misconceptions: [[1, dots-make-it-absolute]]
  variants:
    - facts: { name: api.example.com. }
      unit: count
      right: 1
      misconceptions: [[4, last-dot-means-nothing]]
    - { facts: { name: db.ops }, unit: count, right: 2, misconceptions: [[1, dots-make-it-absolute]] }
  section: ndots

pod-name:
  kind: predict-run
  claims: [000-52]
  experiment: dns-pod-name
  options: [found, unknown, same-node]
  right: unknown
  misconceptions: { found: every-pod-has-a-name, same-node: every-pod-has-a-name }
  section: the-clusters-zone

new-service:
  kind: predict-run
  claims: [003-103, 003-110, 003-111]
  experiment: dns-new-service
  options: [later, restart, at-once]
  right: at-once
  misconceptions: { later: zone-is-a-file, restart: restart-helps }
  section: corefile

what-helps:
  claims: [000-17, 003-104]
  experiment: dns-what-helps
  options: [client, coredns, file]
  right: coredns
  misconceptions: { client: restart-helps, file: file-stays }
  section: when-lookups-fail

published:
  claims: [002-06]
  source: https://github.com/kubernetes-sigs/external-dns
  options: [reached, refused, unreachable]
  right: unreachable
  misconceptions: { reached: names-are-pods, refused: no-record-is-no-name }
  section: services#reach-a-service-from-outside
