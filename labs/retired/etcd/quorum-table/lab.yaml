schema: workbook.lab/v2
seed: 31
answer: predictions
picture: none
claims: [004-26, 004-27]
cluster: { workers: 1 }
reducedCluster: true

predictions:
  - id: table
    kind: table
    rows: ["1", "2", "3", "4", "5", "6", "7", "8", "9"]
    columns:
      - { id: quorum, kind: number, unit: count }
      - { id: tolerates, kind: number, unit: count }
  - { id: size, kind: number, unit: count }
  - { id: fourth, kind: choice, options: [two-may-die, only-the-quorum, faster, refused] }

checks:
  - id: quorum
    points: 3
    prediction: table
    columns: [quorum]
    diagnoses:
      - { cell: 2/quorum, answer: "1", message: one-is-enough, misconception: etcd/half-is-enough }
      - { cell: 4/quorum, answer: "2", message: half, misconception: etcd/half-is-enough }
      - { cell: 6/quorum, answer: "3", message: half, misconception: etcd/half-is-enough }
  - id: tolerates
    points: 3
    prediction: table
    columns: [tolerates]
    diagnoses:
      - { cell: 2/tolerates, answer: "1", message: even, misconception: etcd/even-tolerates-more }
      - { cell: 4/tolerates, answer: "2", message: even, misconception: etcd/even-tolerates-more }
      - { cell: 6/tolerates, answer: "3", message: even, misconception: etcd/even-tolerates-more }
  - { id: survives, points: 2, code: true }
  - id: size
    prediction: size
    diagnoses:
      - { answer: 4, message: four, misconception: etcd/even-tolerates-more }
      - { answer: 6, message: six, misconception: etcd/odd-required }
      - { answer: 3, message: three, misconception: etcd/half-is-enough }
  - id: fourth
    prediction: fourth
    diagnoses:
      - { answer: two-may-die, misconception: etcd/even-tolerates-more }
      - { answer: faster, misconception: etcd/members-add-speed }
      - { answer: refused, misconception: etcd/odd-required }
