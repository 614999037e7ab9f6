four-run:
  kind: predict-run
  claims: [004-27]
  experiment: etcd-four-run
  options: [refused, it-runs, two-leaders]
  right: it-runs
  misconceptions: { refused: odd-required, two-leaders: half-is-enough }
  section: members-and-sites

quorum:
  kind: number
  claims: [004-26]
  asks: reason
  experiment: etcd-quorum
  facts: { members: 7 }
  unit: count
  right: 4
  misconceptions: [[3, half-is-enough], [7, leader-holds-the-data]]
  variants:
    - facts: { members: 5 }
      unit: count
      right: 3
      misconceptions: [[2, half-is-enough], [5, leader-holds-the-data]]
    - facts: { members: 9 }
      unit: count
      right: 5
      misconceptions: [[4, half-is-enough], [9, leader-holds-the-data]]
  section: members-and-quorum

tolerated:
  kind: number
  claims: [004-26, 004-27]
  experiment: etcd-tolerated
  facts: { members: 6 }
  unit: count
  right: 2
  misconceptions: [[3, even-tolerates-more]]
  variants:
    - { facts: { members: 4 }, unit: count, right: 1, misconceptions: [[2, even-tolerates-more]] }
  section: members-and-quorum
  run:
    cluster: { etcd: { members: <<members>> }, controllers: [], heartbeats: once, bootstrap: minimal }
    steps:
      - stop: ["etcd-[135]/etcd"]
      - sleep 5
      - kubectl create configmap half-are-down
      - restart: [etcd-1/etcd]
      - sleep 10
      - kubectl create configmap one-is-back
      - { observe: tolerated, cel: "<<members>> / 2 - size(results.filter(result, result.exitCode != 0))" }
    marks: ["(?i)error", created]
    picture: { view: quorum }

more-members:
  claims: [000-24]
  experiment: etcd-more-members
  options: [faster, not-faster, five-times]
  right: not-faster
  misconceptions: { faster: members-add-speed, five-times: members-add-speed }
  section: members-and-quorum

minority-reads:
  kind: predict-run
  claims: [004-26]
  experiment: etcd-minority-reads
  options: [all, those-that-may-be-old, none]
  right: those-that-may-be-old
  misconceptions: { all: reads-need-no-majority, none: minority-answers-nothing }
  section: when-quorum-is-lost
  run:
    cluster: &three { etcd: { members: 3 }, controllers: [], heartbeats: once, bootstrap: minimal }
    setup: [sleep 3, etcdctl put stock 5, sleep 1, { stop: ["etcd-[12]/etcd"] }, sleep 5]
    steps:
      - etcdctl get stock 2>&1 | tail -1
      - "etcdctl get stock --consistency=s # its own copy"
    marks: [Error, ^stock\n5]
    givenPicture: { view: quorum }

version-step:
  kind: predict-run
  claims: [004-19]
  experiment: etcd-version-step
  options: [by-one, not-at-all, by-more]
  right: by-more
  misconceptions: { by-one: version-per-object, not-at-all: version-per-object }
  section: concurrent-writes-and-resourceversion
  run:
    setup: [kubectl create configmap mine]
    steps:
      - &version kubectl get configmap mine -o jsonpath={.metadata.resourceVersion}
      - kubectl create configmap other
      - kubectl label configmap mine checked=yes
      - *version
      - { observe: step, cel: "int(stdout) - int(results[0].stdout) > 1 ? 'by-more' : 'by-one'" }
    marks: [^\d+, ^\d+]

stale-write:
  kind: predict-output
  claims: [004-17, 004-18, 004-20]
  experiment: etcd-stale-write
  options: [overwrites, merges, conflict]
  right: conflict
  misconceptions: { overwrites: stale-write-overwrites, merges: optimism-protects-always }
  section: concurrent-writes-and-resourceversion

blind-patches:
  kind: predict-run
  claims: [004-21]
  experiment: etcd-blind-patches
  options: [last-wins, second-is-refused, first-stays]
  right: last-wins
  misconceptions: { second-is-refused: last-writer-is-refused, first-stays: optimism-protects-always }
  section: lost-updates
  run:
    setup: [kubectl create configmap mine]
    steps:
      - kubectl patch configmap mine -p '{"data":{"owner":"first"}}'
      - kubectl patch configmap mine -p '{"data":{"owner":"second"}}'
      - kubectl get configmap mine -o jsonpath={.data}
    marks: [second]

acknowledged:
  kind: predict-run
  claims: [000-25]
  experiment: etcd-acknowledged
  options: [survives, lost, when-it-returns]
  right: survives
  misconceptions: { lost: leader-holds-the-data, when-it-returns: old-leader-returns }
  section: how-members-agree-raft
  run:
    cluster: { nodes: [], controllers: [], etcd: { members: 3, heartbeatMillis: 200 } }
    # Slow links make the messages visible.
    setup:
      - stop: ["*/kube-apiserver"]
      - etcdctl move-leader $(etcdctl member list | grep etcd-3 | cut -d, -f1)
      - faults: [{ kind: lag, id: slow, from: &members [etcd-1, etcd-2, etcd-3], to: *members, addedMillis: 100 }]
      - sleep 1
    steps: ["etcdctl put order tea # etcd-3 is the leader", { stop: [etcd-3/etcd] }, sleep 6, etcdctl get order]
    marks: [^order\ntea]
    picture: { view: raft, flightMillis: 100 }

after-the-crash:
  claims: [000-25, 004-24]
  experiment: etcd-after-the-crash
  options: [at-once, after-an-election, when-it-returns]
  right: after-an-election
  misconceptions: { at-once: writes-go-on, when-it-returns: old-leader-returns }
  section: electing-a-new-leader

quorum-back:
  claims: [004-26]
  experiment: etcd-quorum-back
  options: [goes-on, restore, lost]
  right: goes-on
  misconceptions: { restore: quorum-loss-loses-data, lost: quorum-loss-loses-data }
  section: when-quorum-is-lost
  run:
    cluster: *three
    setup: [sleep 3]
    given:
      - kubectl create configmap last-write
      - stop: ["etcd-[12]/etcd"]
      - sleep 5
      - kubectl create configmap during-outage
    steps:
      - restart: [etcd-1/etcd]
      - sleep 10
      - kubectl get configmap last-write -o name
      - kubectl create configmap next-write
    marks: [last-write, next-write created]
    picture: { view: quorum }
    givenPicture: { view: quorum }

keys:
  claims: [000-12, 000-21, 004-16]
  experiment: etcd-keys
  options: [addresses, api-objects, settings]
  right: api-objects
  misconceptions: { addresses: discovery, settings: discovery }
  section: look-inside-etcd

who-connects:
  kind: multiple
  claims: [000-23, 001-61, 004-12]
  source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  options: [api-server, kubelet, other-members, kube-proxy]
  right: [api-server, other-members]
  misconceptions: { kubelet: discovery, kube-proxy: discovery }
  section: look-inside-etcd

version-two:
  kind: predict-output
  claims: [000-22, 004-22, 004-23, 004-25]
  experiment: etcd-version-two
  options: [lists, refused, empty]
  right: refused
  misconceptions: { lists: v2-default, empty: v2-still-there }
  section: look-inside-etcd

space-exceeded:
  kind: order
  claims: [004-15]
  source: https://etcd.io/docs/v3.6/op-guide/maintenance/
  steps: [disarm, defragment, compact]
  before: [[compact, defragment], [defragment, disarm]]
  misconception: quorum-loss-loses-data
  section: install#troubleshooting

after-a-restore:
  claims: [004-16]
  source: https://etcd.io/docs/v3.6/op-guide/recovery/
  options: [both, only-old, only-new]
  right: only-old
  section: snapshot-and-restore

two-sites:
  source: https://etcd.io/docs/v3.6/faq/
  options: [neither, leader, even]
  right: neither
  section: members-and-sites
  run:
    cluster: &four { etcd: { members: 4 }, controllers: [], heartbeats: once, bootstrap: minimal }
    setup: &second-leads [sleep 3, "etcdctl move-leader $(etcdctl member list | grep etcd-2 | cut -d, -f1)", sleep 1]
    steps:
      - stop: ["etcd-[34]/etcd"]
      - kubectl create configmap only-a
      - restart: ["etcd-[34]/etcd"]
      - sleep 10
      - stop: ["etcd-[12]/etcd"]
      - kubectl create configmap only-b
    marks: ["(?i)error", "(?i)error"]
    picture:
      view: sites
      lost: a
      cities:
        - label: etcd
          sites: [{ label: A, value: a, members: [etcd-1, etcd-2] }, { label: B, members: [etcd-3, etcd-4] }]

exported-manifest:
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions
  options: [lock, stale, quorum]
  right: stale
  section: concurrent-writes-and-resourceversion

scrapped-member:
  options: [even, leader, listed]
  right: listed
  experiment: etcd-scrapped-member
  section: replace-a-member
  run:
    cluster: *four
    setup: *second-leads
    steps:
      - stop: [etcd-3/etcd]
      - kubectl create configmap before-reboot
      - stop: [etcd-1/etcd]
      - sleep 5
      - kubectl create configmap during-reboot
    marks: [created, "(?i)error"]
    picture: { view: quorum }

find-the-keys:
  kind: command
  section: look-inside-etcd
  vary: { namespace: [shop, billing], name: [stock, rates] }
  run:
    setup:
      - kubectl create namespace <<namespace>>-test
      - kubectl create namespace <<namespace>>; kubectl create configmap <<name>> -n <<namespace>>; sleep 1
    given: [kubectl get namespaces]
  prints: [/registry/configmaps/<<namespace>>/<<name>>, /registry/configmaps/<<namespace>>/kube-root]
  omits: ["/registry/(?!configmaps/<<namespace>>/)", ConfigMap|BEGIN CERTIFICATE]
  diagnoses: { neighbor: /registry/configmaps/<<namespace>>-test/ }
  sends: [^etcd]
  again:
    after: [kubectl create configmap added -n <<namespace>>, kubectl create configmap <<namespace>>]
    prints: [/added, /<<name>>]
    omits: [/default/]
  right:
    - etcdctl get /registry/configmaps/<<namespace>>/ --prefix --keys-only
    - etcdctl get / --prefix --keys-only | grep configmaps/<<namespace>>/
    - etcdctl get /registry/configmaps/<<namespace>>/ /registry/configmaps/<<namespace>>0 --keys-only
    - etcdctl get /registry/configmaps/<<namespace>>/ --prefix -w json | jq -r '.kvs[].key | @base64d'
  wrong:
    - etcdctl get /registry/configmaps/<<namespace>>
    - etcdctl get /registry/configmaps --prefix --keys-only
    - etcdctl get /registry/configmaps/<<namespace>> --prefix --keys-only
    - kubectl get cm -n <<namespace>> -o name | sed s,configmap,/registry/configmaps/<<namespace>>,
    - etcdctl get /registry/configmaps/<<namespace>>/ --from-key --keys-only --limit=2
    - etcdctl get /registry/configmaps/<<namespace>>/ --prefix
    - etcdctl get /registry/configmaps/ --prefix --keys-only -w fields

take-a-snapshot:
  kind: command
  section: snapshot-and-restore
  vary: { file: [monday.db, before-upgrade.db] }
  run:
    setup: [kubectl create configmap mine]
    steps: [etcdutl snapshot status <<file>>]
    marks: ['^[0-9a-f]+, \d+']
  right:
    [etcdctl snapshot save <<file>>, etcdctl snapshot save ~/<<file>>, "cd /tmp && etcdctl snapshot save ~/<<file>>"]
  wrong:
    [
      etcdctl get / --prefix > <<file>>,
      kubectl get configmaps -A -o yaml > <<file>>,
      "cd /tmp && etcdctl snapshot save <<file>>",
    ]

nightly-reset:
  kind: fix
  section: concurrent-writes-and-resourceversion
  vary: { name: [flags, banner], version: [112, 87] }
  run:
    files:
      reset.yaml: |
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: <<name>>
          namespace: default
          resourceVersion: "<<version>>"
        data:
          sale: "no"
    setup: [kubectl create configmap <<name>> --from-literal=sale=yes]
    steps:
      - kubectl patch configmap <<name>> -p '{"data":{"sale":"yes"}}'
      - kubectl replace -f reset.yaml
      - kubectl get configmap <<name>> -o jsonpath={.data}
    marks: ['^\{"sale":"no"\}$']
  apply: [kubectl replace -f reset.yaml]
  limits: [{ command: 'kubectl patch configmap <<name>> -p ''{"data":{"sale":"yes"}}''', message: frozen }]
  right:
    - { "  resourceVersion: \"<<version>>\"\n": "" }
    - { '"<<version>>"': '""' }
    - { '"<<version>>"': "null" }
    - { '"<<version>>"': '"0"' }
  wrong:
    - { '"<<version>>"': '"9999"' }
    - { '  resourceVersion: "<<version>>"': "immutable: true" }
    - { '  resourceVersion: "<<version>>"': "", '"no"': "no" }
