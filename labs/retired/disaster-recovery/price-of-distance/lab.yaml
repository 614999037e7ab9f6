schema: workbook.lab/v2
seed: 42
answer: predictions
claims: [000-19, 000-24]
cluster:
  workers: 1
  etcd: { members: [etcd-1, etcd-2, etcd-3, etcd-4, etcd-5], fsyncMillis: 2 }
  sites:
    - { name: centre-1, city: a, hosts: [etcd-1, etcd-2] }
    - { name: centre-2, city: a, hosts: [etcd-3, etcd-4] }
    - { name: centre-3, city: b, hosts: [etcd-5] }
  links:
    - { between: [centre-1, centre-3], roundTripMillis: 30 }
    - { between: [centre-2, centre-3], roundTripMillis: 30 }
reducedCluster: true

predictions:
  - id: writes
    kind: table
    rows: [leader-in-a, leader-in-b, after-a-fire]
    columns:
      - { id: takes, kind: number, unit: ms }
  - { id: rate, kind: number, unit: number }
  - { id: election, kind: number, unit: ms }

checks:
  - id: writes
    points: 4
    prediction: writes
    tolerance: { takes: { percent: 10 } }
    diagnoses:
      - cell: leader-in-a/takes
        answer: "32"
        message: everybody
        misconception: disaster-recovery/slowest-counts
      - cell: leader-in-a/takes
        answer: "1"
        message: no-disk
        misconception: disaster-recovery/only-the-line-counts
      - cell: after-a-fire/takes
        answer: "3"
        message: as-before
        misconception: disaster-recovery/spare-is-free
  - id: rate
    prediction: rate
    tolerance: { percent: 10 }
    diagnoses:
      - { answer: 1000, message: slogan, misconception: disaster-recovery/distance-is-free }
  - { id: election, points: 3, code: true }
