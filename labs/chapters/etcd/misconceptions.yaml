odd-required:
  claims: [004-27]
  source: https://etcd.io/docs/v3.6/faq/
  counterexample: etcd-four-run
even-tolerates-more:
  claims: [004-26, 004-27]
  source: https://etcd.io/docs/v3.6/faq/
  counterexample: etcd-tolerated
half-is-enough:
  claims: [004-26]
  source: https://etcd.io/docs/v3.6/faq/
  counterexample: etcd-quorum
members-add-speed:
  claims: [000-24]
  source: https://etcd.io/docs/v3.6/faq/
  counterexample: etcd-more-members
reads-need-no-majority:
  claims: [004-26]
  source: https://etcd.io/docs/v3.6/learning/api_guarantees/
  counterexample: etcd-minority-reads
minority-answers-nothing:
  claims: [004-26]
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/
  counterexample: etcd-minority-reads
quorum-loss-loses-data:
  claims: [004-26]
  source: https://etcd.io/docs/v3.6/faq/
  counterexample: etcd-quorum-back
writes-go-on:
  claims: [000-25]
  source: https://raft.github.io/raft.pdf
  counterexample: etcd-after-the-crash
old-leader-returns:
  claims: [000-25]
  source: https://raft.github.io/raft.pdf
  counterexample: etcd-old-leader
leader-holds-the-data:
  claims: [000-25]
  source: https://raft.github.io/raft.pdf
  counterexample: etcd-acknowledged
version-per-object:
  claims: [004-19]
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/
  counterexample: etcd-version-step
optimism-protects-always:
  claims: [004-17, 004-21]
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/
  counterexample: etcd-blind-patches
last-writer-is-refused:
  claims: [004-20]
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/
  counterexample: etcd-blind-patches
stale-write-overwrites:
  claims: [004-20]
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/
  counterexample: etcd-stale-write
discovery:
  claims: [000-12, 000-21]
  source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  counterexample: etcd-keys
v2-default:
  claims: [004-22, 004-23]
  source: https://etcd.io/docs/v3.6/upgrades/upgrade_3_6/
  counterexample: etcd-version-two
v2-still-there:
  claims: [000-22, 004-25]
  source: https://etcd.io/docs/v3.6/upgrades/upgrade_3_6/
  counterexample: etcd-version-two
