schema: workbook.lab/v2
version: 2
seed: 314
answer: commands
kind: fault injection
claims: [000-91, 003-176, 003-195]
simulatedOnly: commands
cluster: { workers: 1 }
setUp:
  - kubectl apply -f shop.yaml
  - sleep 15
  - kubectl exec client -- ping -c 1 10.244.0.1
  - ssh worker-1 iptables -t nat -I POSTROUTING -s 10.244.0.0/16 -d 10.244.0.0/16 -j ACCEPT

predictions:
  - id: returns
    kind: table
    rows: [with, without]
    columns:
      - { id: source, kind: choice, options: [shop, service, bridge] }
      - { id: end, kind: choice, options: [answered, dropped, refused] }
  - { id: others, kind: choice, options: [answered, dropped] }

picture:
  view: packets
  diagnosis: false
  calls:
    - { from: shop, to: shop, label: 10.96.0.50, command: curl -s -m 2 10.96.0.50, keepsSource: false }
    - { from: client, to: shop, label: 10.96.0.50, command: curl -s -m 2 10.96.0.50, later: true }

checks:
  - id: returns
    points: 4
    prediction: returns
    diagnoses:
      - cell: without/end
        answer: answered
        message: easy
        misconception: pod-to-service/self-call-is-easy
      - cell: "*/source"
        answer: service
        message: service-speaks
        misconception: pod-to-service/service-is-a-machine
  - { id: others, prediction: others }
  - { id: repaired, points: 3, code: true }
  - { id: neighbour, guard: true, code: true }
