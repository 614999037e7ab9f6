schema: workbook.lab/v2
seed: 44
answer: predictions
kind: fault injection
claims: [000-19, 000-20]
cluster:
  nodes:
    - { name: a-1 }
    - { name: b-1 }
  etcd: { members: 5 }
  sites:
    - { name: centre-1, city: a, hosts: [control-plane, a-1, etcd-1, etcd-2, etcd-3] }
    - { name: centre-3, city: b, hosts: [b-1, etcd-4, etcd-5] }
  links:
    - { between: [centre-1, centre-3], roundTripMillis: 30 }
reducedCluster: true
setUp:
  - kubectl create deployment shop --image=workbook.example/web-app:1.0 --replicas=2
settle:
  - kubectl rollout status deployment/shop

predictions:
  - id: sides
    kind: table
    rows: [city-a, city-b]
    columns:
      - { id: writes, kind: choice, options: [yes, no] }
      - { id: fresh, kind: choice, options: [yes, no] }
      - { id: old, kind: choice, options: [yes, no] }
      - { id: running, kind: choice, options: [yes, no] }
      - { id: starting, kind: choice, options: [yes, no] }
  - { id: copies, kind: number, unit: count }

checks:
  - id: writes
    points: 2
    prediction: sides
    columns: [writes]
    diagnoses:
      - { cell: city-b/writes, answer: yes, message: both, misconception: disaster-recovery/both-sides-write }
      - { cell: city-a/writes, answer: no, message: nobody, misconception: disaster-recovery/cut-stops-all }
  - id: reads
    points: 3
    prediction: sides
    columns: [fresh, old]
    diagnoses:
      - { cell: city-b/fresh, answer: yes, message: fresh, misconception: disaster-recovery/both-sides-write }
      - { cell: city-b/old, answer: no, message: silent, misconception: disaster-recovery/cut-stops-all }
  - id: pods
    points: 3
    prediction: sides
    columns: [running, starting]
    diagnoses:
      - cell: city-b/running
        answer: no
        message: stopped
        misconception: disaster-recovery/cut-stops-pods
      - cell: city-b/starting
        answer: yes
        message: started
        misconception: disaster-recovery/both-sides-write
  - id: copies
    points: 3
    prediction: copies
    diagnoses:
      - { answer: 2, message: as-wished, misconception: disaster-recovery/replicas-is-a-maximum }
      - { answer: 1, message: one-city, misconception: disaster-recovery/cut-stops-pods }
