schema: workbook.lab/v2
version: 4
seed: 232
answer: files
kind: fault injection
claims: [002-10, 002-11, 002-12, 002-14, 002-16, 002-22]
simulatedOnly: own-nodes
cluster: { workers: 3, nodes: { worker-3: { cni: none } } }
reducedCluster:
  controllers:
    [deployment, replica-set, endpoint-slice, garbage-collector, service-account, node-lifecycle, resource-quota]
editable: [broken.yaml]
setUp:
  - kubectl apply -f namespaces.yaml
  - kubectl wait --for=condition=Ready node/worker-1 node/worker-2 --timeout=60s
# The API server refuses some Pods of the starter, which must not end the grade.
apply:
  - kubectl delete pods -A --field-selector metadata.name=app --now
  - kubectl apply -f broken.yaml || true
mayChange: [ConfigMap fig/settings, Node worker-*]
durationSeconds: 60
idle: [control-plane/garbage-collector-controller]

predictions:
  - id: stages
    kind: table
    rows: [apple, banana, cherry, date, elder, fig, grape, hazel, iris, juniper]
    columns:
      - id: stage
        kind: choice
        options: [admission, scheduling, volumes, network, image, init, start, readiness]

checks:
  - id: stages
    points: 5
    prediction: stages
    diagnoses:
      - cell: apple/stage
        answer: scheduling
        message: scheduler
        misconception: pod-creation/not-running-is-not-scheduled
      - cell: cherry/stage
        answer: scheduling
        message: scheduler
        misconception: pod-creation/not-running-is-not-scheduled
      - cell: elder/stage
        answer: scheduling
        message: scheduler
        misconception: pod-creation/not-running-is-not-scheduled
      - cell: fig/stage
        answer: scheduling
        message: scheduler
        misconception: pod-creation/not-running-is-not-scheduled
      - cell: grape/stage
        answer: scheduling
        message: scheduler
        misconception: pod-creation/not-running-is-not-scheduled
      - cell: hazel/stage
        answer: scheduling
        message: scheduler
        misconception: pod-creation/not-running-is-not-scheduled
      - cell: juniper/stage
        answer: scheduling
        message: scheduler
        misconception: pod-creation/not-running-is-not-scheduled
  - { id: admission, code: true }
  - { id: scheduling, code: true }
  - { id: volumes, code: true }
  - { id: network, code: true }
  - { id: image, code: true }
  - { id: init, code: true }
  - { id: start, code: true }
  - { id: readiness, code: true }
  - { id: same-intent, guard: true, code: true }
