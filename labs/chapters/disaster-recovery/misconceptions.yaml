two-centres-suffice:
  claims: [000-19]
  source: https://kubernetes.io/docs/setup/best-practices/multiple-zones/
  counterexample: recovery-two-centres
survivor-takes-over:
  claims: [000-19, 000-20]
  source: https://etcd.io/docs/v3.6/faq/
  counterexample: recovery-two-centres
slowest-counts:
  claims: [000-24]
  source: https://etcd.io/docs/v3.6/faq/
  counterexample: recovery-near-majority
only-the-line-counts:
  claims: [000-24]
  source: https://etcd.io/docs/v3.6/tuning/
  counterexample: recovery-far-leader
spare-is-free:
  claims: [000-19]
  source: https://etcd.io/docs/v3.6/faq/
  counterexample: recovery-spare-centre
distance-is-free:
  claims: [000-19, 000-24]
  source: https://etcd.io/docs/v3.6/tuning/
  counterexample: recovery-election-timeout
learners-vote:
  claims: [000-19]
  source: https://etcd.io/docs/v3.6/learning/design-learner/
  counterexample: recovery-learner
both-sides-write:
  claims: [000-20]
  source: https://etcd.io/docs/v3.6/learning/api_guarantees/
  counterexample: recovery-small-side
cut-stops-all:
  claims: [000-20]
  source: https://etcd.io/docs/v3.6/learning/api_guarantees/
  counterexample: recovery-small-side
cut-stops-pods:
  claims: [000-20]
  source: https://kubernetes.io/docs/concepts/architecture/nodes/
  counterexample: recovery-copies
replicas-is-a-maximum:
  claims: [000-20]
  source: https://kubernetes.io/docs/concepts/architecture/nodes/
  counterexample: recovery-copies
old-copy-returns:
  claims: [000-20]
  source: https://kubernetes.io/docs/concepts/architecture/nodes/
  counterexample: recovery-after-the-cut
copies-are-backups:
  claims: [000-20]
  source: https://etcd.io/docs/v3.6/op-guide/recovery/
  counterexample: recovery-deleted
snapshot-has-everything:
  claims: [000-20]
  source: https://etcd.io/docs/v3.6/op-guide/recovery/
  counterexample: recovery-after-restore
etcd-copies-your-data:
  claims: [000-20]
  source: https://etcd.io/docs/v3.6/faq/
  counterexample: recovery-late-orders
sync-is-free:
  claims: [000-20]
  source: https://www.postgresql.org/docs/current/warm-standby.html
  counterexample: recovery-sync
old-one-stays-down:
  claims: [000-19]
  source: https://www.postgresql.org/docs/current/warm-standby-failover.html
  counterexample: recovery-without-fence
dns-switches-at-once:
  claims: [000-19]
  source: https://www.rfc-editor.org/rfc/rfc1034
  counterexample: recovery-old-answers
one-number-for-both:
  claims: [000-18]
  source: https://csrc.nist.gov/pubs/sp/800/34/r1/upd1/final
  counterexample: recovery-two-numbers
