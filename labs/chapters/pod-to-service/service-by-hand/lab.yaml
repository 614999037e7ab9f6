schema: workbook.lab/v2
version: 2
seed: 2911
answer: commands
claims: [003-102, 003-93, 003-95, 003-99]
setUp:
  - kubectl run client --image=curlimages/curl:8.16.0 --overrides='{"spec":{"nodeName":"worker-1"}}' --command -- sleep 100000
  - kubectl run web --image=nginx:1.27 --overrides='{"spec":{"nodeName":"worker-2"}}'
  - sleep 45
durationSeconds: 60

replayPictures:
  - { view: journey, for: [pods, node] }

picture:
  view: packets
  diagnosis: false
  calls:
    - { from: client, to: web, label: "10.200.0.10:8080", command: "curl -s -m 2 10.200.0.10:8080" }
    - { from: worker-1, to: web, label: "10.200.0.10:8080", command: "curl -s -m 2 10.200.0.10:8080", later: true }

checks:
  - { id: pods, points: 2, code: true }
  - { id: node, points: 2, code: true }
  - { id: only, guard: true, code: true }
  - { id: others, scope: true }
prerequisites: { node: ["pods:pods"] }
