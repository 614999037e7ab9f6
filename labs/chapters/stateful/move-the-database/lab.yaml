schema: workbook.lab/v2
version: 3
seed: 151
answer: files
claims: [001-68, 001-70, 001-71]
simulatedOnly: own-nodes
cluster: { workers: 1, outside: [{ name: old-database, ip: 192.0.2.10, ports: [3306] }] }
reducedCluster: { controllers: [stateful-set, endpoint-slice, service-account, node-lifecycle] }
editable: [connect.yaml, move.sh]
setUp:
  - kubectl run shop --image=busybox -- sleep 100000
  - kubectl wait --for=condition=Ready pod/shop --timeout=60s
apply: [kubectl apply -f connect.yaml]
schedules: 4
parameters: { nightSeconds: { from: 5, to: 8, step: 1, simplest: 5 } }
idle: [control-plane/service-account-controller]

predictions:
  - { id: by-alias, kind: choice, options: [yes, no] }
  - { id: both-lists, kind: choice, options: [inside, both, outside] }

picture: none
checks:
  - id: by-alias
    prediction: by-alias
    diagnoses:
      - { answer: yes, misconception: stateful/external-name-takes-addresses }
  - id: both-lists
    prediction: both-lists
    diagnoses:
      - { answer: inside, misconception: stateful/selector-clears-the-list }
      - { answer: outside, misconception: stateful/selector-clears-the-list }
  - { id: connected, points: 3, code: true }
  - { id: moved, points: 3, code: true }
  - { id: same-shop, guard: true, critical: true, code: true }
