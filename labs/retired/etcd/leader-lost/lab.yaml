schema: workbook.lab/v2
seed: 33
answer: predictions
kind: ordering
claims: [000-25, 004-24, 004-26]
cluster: { workers: 1, etcd: { members: 3 } }
reducedCluster: true

predictions:
  - { id: order, kind: order, steps: [leads, write, asks, old-back, stands, crash] }
  - id: writes
    kind: table
    rows: [leader-only, on-majority, acknowledged]
    columns:
      - { id: fate, kind: choice, options: [survives, lost] }
  - { id: winner, kind: choice, options: [most-data, anyone, most-recent-log] }

checks:
  - id: order
    points: 3
    prediction: order
    before: [[crash, asks], [asks, stands], [stands, leads], [leads, write], [write, old-back]]
    diagnoses:
      - { pair: [leads, write], message: writes-go-on, misconception: etcd/writes-go-on }
      - { pair: [asks, stands], message: term-first, misconception: etcd/biggest-log-wins }
      - { pair: [leads, old-back], message: old-leads-again, misconception: etcd/old-leader-returns }
  - id: writes
    points: 3
    prediction: writes
    diagnoses:
      - cell: leader-only/fate
        answer: survives
        message: leader-has-it
        misconception: etcd/uncommitted-is-safe
      - cell: acknowledged/fate
        answer: lost
        message: gone-with-it
        misconception: etcd/leader-holds-the-data
      - { cell: on-majority/fate, answer: lost, message: not-told, misconception: etcd/leader-holds-the-data }
  - id: winner
    prediction: winner
    diagnoses:
      - { answer: most-data, misconception: etcd/biggest-log-wins }
      - { answer: anyone, misconception: etcd/anyone-may-lead }
