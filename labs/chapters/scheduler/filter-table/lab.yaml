schema: workbook.lab/v2
version: 2
seed: 171
answer: files
views: [scheduler, cluster]
claims: [001-46, 001-48, 001-49, 001-51, 004-40, 004-45, 004-48, 004-49, 004-51]
cluster:
  nodes:
    - { name: node-a, labels: { topology.kubernetes.io/zone: east } }
    - name: node-b
      labels: { topology.kubernetes.io/zone: east }
      taints:
        - { key: team, value: web, effect: NoSchedule }
    - { name: node-c, labels: { topology.kubernetes.io/zone: east } }
    - { name: node-d, labels: { topology.kubernetes.io/zone: west } }
    - { name: node-e, labels: { topology.kubernetes.io/zone: east } }
    - { name: node-f, labels: { topology.kubernetes.io/zone: east } }
    - name: node-g
      labels: { topology.kubernetes.io/zone: west }
      taints:
        - { key: team, value: web, effect: NoSchedule }
reducedCluster: true
files: [nodes.txt, others.yaml, shop.yaml]
editable: [shop.yaml]
setUp: [kubectl apply -f others.yaml, kubectl cordon node-a node-g]
settle:
  - kubectl wait --for=condition=Ready pod --all --timeout=60s
settleSeconds: 20
schedules: 20
parameters: { closeSeconds: { from: 5, to: 40, step: 1, simplest: 5 } }
idle: [control-plane/garbage-collector-controller, control-plane/service-account-controller]
storyEvents: [PodUnschedulable, PodAssumed]

predictions:
  - { id: node-a, kind: choice, options: [fits, cordoned, taint, labels, port, resources] }
  - { id: node-b, kind: choice, options: [fits, cordoned, taint, labels, port, resources] }
  - { id: node-c, kind: choice, options: [fits, cordoned, taint, labels, port, resources] }
  - { id: node-d, kind: choice, options: [fits, cordoned, taint, labels, port, resources] }
  - { id: node-e, kind: choice, options: [fits, cordoned, taint, labels, port, resources] }
  - { id: node-f, kind: choice, options: [fits, cordoned, taint, labels, port, resources] }
  - { id: node-g, kind: choice, options: [fits, cordoned, taint, labels, port, resources] }
  - { id: unschedulable, kind: number, unit: count }
  - { id: ports, kind: number, unit: count }

picture: { view: ranking, app: shop, wanted: [node-b, node-e], labels: [topology.kubernetes.io/zone] }

checks:
  - { id: node-a, prediction: node-a }
  - id: node-b
    prediction: node-b
    diagnoses:
      - { answer: fits, misconception: scheduler/taint-is-a-label }
  - { id: node-c, prediction: node-c, diagnoses: [{ answer: fits, misconception: scheduler/use-decides }] }
  - { id: node-d, prediction: node-d }
  - id: node-e
    prediction: node-e
    diagnoses:
      - { answer: resources, misconception: scheduler/use-decides }
  - { id: node-f, prediction: node-f }
  - id: node-g
    prediction: node-g
    diagnoses:
      - { answer: taint, misconception: scheduler/every-filter-is-asked }
      - { answer: labels, misconception: scheduler/every-filter-is-asked }
  - id: unschedulable
    prediction: unschedulable
    diagnoses:
      - { answer: 1, message: one, misconception: scheduler/every-filter-is-asked }
  - id: ports
    prediction: ports
    diagnoses:
      - { answer: 1, message: one, misconception: scheduler/other-pods-do-not-count }
  - { id: closed-stays-closed, points: 2, guard: true, code: true }
  - { id: runs-on-b, points: 2, code: true }
  - { id: same-shop, guard: true, code: true }

replies:
  harms: [runs-on-b/zone]
