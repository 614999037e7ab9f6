schema: workbook.lab/v2
version: 3
seed: 334
answer: files
claims: [002-08, 003-117]
simulatedOnly: whole-cluster
cluster:
  workers: 1
  policies: enforced
  outside:
    - { name: partner-1, ip: 203.0.113.3, ports: [80, 443] }
    - { name: partner-2, ip: 203.0.113.14, ports: [80, 443] }
    - { name: stranger, ip: 203.0.113.20, ports: [53, 80, 443] }
reducedCluster: true
files: [pods.yaml, way-out.yaml]
editable: [way-out.yaml]
setUp:
  - kubectl apply -f pods.yaml
  - kubectl wait --for=condition=Ready pod --all --timeout=60s
  - sleep 2
durationSeconds: 2
storyEvents: [PacketDropped]

checks:
  - { id: partner, points: 3, code: true }
  - { id: names, points: 3, code: true }
  - { id: others, points: 2, code: true }
  - { id: neighbour, guard: true, critical: true, code: true }
