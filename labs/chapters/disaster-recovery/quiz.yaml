two-centres:
  kind: predict-run
  claims: [000-19]
  experiment: recovery-two-centres
  options: [taken, after-election, refused]
  right: refused
  misconceptions: { taken: two-centres-suffice, after-election: survivor-takes-over }
  section: stretched-cluster

far-write:
  kind: number
  claims: [000-24]
  experiment: recovery-far-leader
  facts: { line: 50, disk: 5 }
  unit: ms
  right: 55
  tolerance: 1
  misconceptions: [[50, only-the-line-counts], [5, distance-is-free]]
  variants:
    - facts: { line: 80, disk: 2 }
      unit: ms
      right: 82
      tolerance: 1
      misconceptions: [[80, only-the-line-counts], [2, distance-is-free]]
    - facts: { line: 20, disk: 10 }
      unit: ms
      right: 30
      tolerance: 1
      misconceptions: [[20, only-the-line-counts], [10, distance-is-free]]
  section: stretched-cluster

spare-centre:
  kind: predict-run
  claims: [000-19, 000-24]
  experiment: recovery-spare-centre
  options: [slower, as-before, faster]
  right: slower
  misconceptions: { as-before: spare-is-free, faster: slowest-counts }
  section: stretched-cluster

learner:
  claims: [000-19]
  experiment: recovery-learner
  options: [taken, refused, promoted]
  right: refused
  misconceptions: { taken: learners-vote, promoted: survivor-takes-over }
  section: etcd#replace-a-member

small-side:
  claims: [000-20]
  experiment: recovery-small-side
  options: [leads-on, nobody, replaced]
  right: replaced
  misconceptions: { leads-on: both-sides-write, nobody: cut-stops-all }
  section: stretched-cluster

continents:
  claims: [000-19]
  experiment: recovery-election-timeout
  options: [no-leader, works, only-slow]
  right: no-leader
  misconceptions: { works: distance-is-free, only-slow: only-the-line-counts }
  section: etcd#electing-a-new-leader

copies:
  kind: number
  claims: [000-20]
  experiment: recovery-copies
  facts: { replicas: 4 }
  unit: count
  right: 6
  misconceptions: [[4, replicas-is-a-maximum], [2, cut-stops-pods]]
  variants:
    - facts: { replicas: 6 }
      unit: count
      right: 9
      misconceptions: [[6, replicas-is-a-maximum], [3, cut-stops-pods]]
  section: failure-detection#notready-is-not-stopped

after-the-cut:
  kind: predict-run
  claims: [000-20]
  experiment: recovery-after-the-cut
  options: [new-one-stops, old-one-stops, both-stay]
  right: old-one-stops
  misconceptions: { new-one-stops: old-copy-returns, both-stay: old-copy-returns }
  section: failure-detection#from-notready-to-a-replacement

deleted:
  claims: [000-20]
  experiment: recovery-deleted
  options: [far-member, followers, no-member]
  right: no-member
  misconceptions: { far-member: copies-are-backups, followers: copies-are-backups }
  section: restore-a-backup

after-restore:
  kind: predict-run
  claims: [000-20]
  experiment: recovery-after-restore
  options: [both, only-before, none]
  right: only-before
  misconceptions: { both: snapshot-has-everything, none: copies-are-backups }
  section: restore

late-orders:
  kind: number
  claims: [000-20]
  experiment: recovery-late-orders
  facts: { lag: 15 }
  unit: s
  right: 15
  tolerance: 1
  misconceptions: [[0, etcd-copies-your-data]]
  variants:
    - { facts: { lag: 5 }, unit: s, right: 5, tolerance: 1, misconceptions: [[0, etcd-copies-your-data]] }
  section: rpo-and-rto

synchronous:
  claims: [000-20]
  experiment: recovery-sync
  options: [waiting, taken, one-by-one]
  right: waiting
  misconceptions: { taken: sync-is-free, one-by-one: sync-is-free }
  section: place-the-etcd-members

without-fence:
  kind: predict-run
  claims: [000-19, 000-20]
  experiment: recovery-without-fence
  options: [new-one, both, old-one]
  right: both
  misconceptions: { new-one: old-one-stays-down, old-one: old-one-stays-down }
  section: failover

old-answers:
  kind: number
  claims: [000-19]
  experiment: recovery-old-answers
  facts: { ttl: 300 }
  unit: s
  right: 300
  tolerance: 1
  misconceptions: [[0, dns-switches-at-once]]
  variants:
    - { facts: { ttl: 30 }, unit: s, right: 30, tolerance: 1, misconceptions: [[0, dns-switches-at-once]] }
  section: rpo-and-rto

two-numbers:
  kind: match
  claims: [000-18, 000-20]
  source: https://csrc.nist.gov/pubs/sp/800/34/r1/upd1/final
  left: [backup-at-night, standby-cluster, copy-of-the-database, short-ttl]
  options: [rpo, rto]
  pairs: { backup-at-night: rpo, standby-cluster: rto, copy-of-the-database: rpo, short-ttl: rto }
  misconception: one-number-for-both
  section: rpo-and-rto
