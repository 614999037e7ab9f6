schema: workbook.lab/v2
seed: 41
answer: predictions
claims: [000-18, 000-19, 000-20]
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
  - id: placement
    kind: table
    rows: [centre-1, centre-2, centre-3]
    columns:
      - { id: members, kind: number, unit: count }
  - { id: two-centres, kind: choice, options: [three-and-two, three-and-three, none] }
  - { id: city-a, kind: choice, options: [goes-on, waits, shrinks] }

checks:
  - { id: any-centre, points: 4, code: true }
  - id: two-centres
    points: 2
    prediction: two-centres
    diagnoses:
      - { answer: three-and-two, misconception: disaster-recovery/two-centres-suffice }
      - { answer: three-and-three, misconception: disaster-recovery/two-centres-suffice }
  - id: city-a
    points: 2
    prediction: city-a
    diagnoses:
      - { answer: goes-on, misconception: disaster-recovery/survivor-takes-over }
      - { answer: shrinks, misconception: disaster-recovery/survivor-takes-over }
