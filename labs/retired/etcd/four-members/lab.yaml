schema: workbook.lab/v2
seed: 32
answer: predictions
picture: none
kind: fault injection
claims: [004-26, 004-27, 000-25]
cluster: { workers: 1 }
reducedCluster: true

predictions:
  - id: deaths
    kind: table
    rows: [three-one, three-two, four-one, four-two, five-two, five-three]
    columns:
      - { id: writes, kind: choice, options: [yes, no] }
      - { id: gets, kind: choice, options: [yes, no] }
      - { id: cached, kind: choice, options: [yes, no] }
  - { id: back, kind: choice, options: [by-itself, from-backup, new-cluster] }

checks:
  - id: writes
    points: 3
    prediction: deaths
    columns: [writes]
    diagnoses:
      - { cell: four-two/writes, answer: yes, message: even, misconception: etcd/even-tolerates-more }
      - { cell: four-one/writes, answer: no, message: odd, misconception: etcd/odd-required }
      - { cell: five-three/writes, answer: yes, message: half, misconception: etcd/half-is-enough }
  - id: gets
    points: 2
    prediction: deaths
    columns: [gets]
    diagnoses:
      - cell: three-two/gets
        answer: yes
        message: reads-go-on
        misconception: etcd/reads-need-no-majority
      - { cell: four-two/gets, answer: yes, message: reads-go-on, misconception: etcd/reads-need-no-majority }
      - cell: five-three/gets
        answer: yes
        message: reads-go-on
        misconception: etcd/reads-need-no-majority
  - id: cached
    points: 2
    prediction: deaths
    columns: [cached]
    diagnoses:
      - { cell: "*/cached", answer: no, message: nothing, misconception: etcd/minority-answers-nothing }
  - id: back
    prediction: back
    diagnoses:
      - { answer: from-backup, misconception: etcd/quorum-loss-loses-data }
      - { answer: new-cluster, misconception: etcd/quorum-loss-loses-data }
