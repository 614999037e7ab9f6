schema: workbook.lab/v2
version: 2
seed: 94
answer: files
claims: [000-81, 002-71]
simulatedOnly: own-nodes
cluster: { nodes: [{ name: node-1 }, { name: node-2 }, { name: gpu-1 }, { name: gpu-2 }] }
reducedCluster:
  controllers: [deployment, replica-set, node-lifecycle, taint-eviction, service-account, garbage-collector]
files: [shop.yaml, places.yaml]
editable: [places.yaml]
setUp:
  - kubectl apply -f shop.yaml
  - kubectl rollout status deployment shop
mayChange: [Node gpu-*]
mustKeep:
  - Deployment default/trainer spec.template.spec.containers.*.resources
  - Deployment default/trainer spec.template.spec.containers.*.command
  - Deployment default/trainer spec.template.spec.containers.*.args
  - Deployment default/trainer spec.template.spec.containers.*.env
settleSeconds: 5
durationSeconds: 4
schedules: 12
parameters: { round: { from: 0, to: 3, step: 1, simplest: 0 } }
idle: [control-plane/garbage-collector-controller, control-plane/service-account-controller]
storyEvents: [PodAssumed]

picture:
  view: nodes
  apps: [{ name: trainer, replicas: 2, dedicated: [gpu-1, gpu-2] }, { name: shop }]

checks:
  - { id: trainer, points: 2, code: true }
  - { id: alone, points: 2, code: true }
  - { id: moved-out, points: 2, code: true }
  - { id: same-trainer, guard: true, code: true }

replies:
  harms: [same-trainer]
