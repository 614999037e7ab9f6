schema: workbook.lab/v2
version: 2
seed: 14
answer: files
kind: fault injection
claims: [001-03, 001-07, 001-17, 001-18]
simulatedOnly: whole-cluster
cluster: { workers: 3, nodes: { worker-1: { cni: none }, worker-2: { cni: none }, worker-3: { cni: none } } }
reducedCluster:
  controllers: [deployment, replica-set, endpoint-slice, garbage-collector, service-account, node-lifecycle, daemon-set]
  heartbeats: every
editable: [network.yaml]
setUp: [kubectl apply -f web.yaml]
durationSeconds: 90
idle: [control-plane/garbage-collector-controller]
storyEvents: [NetworkNotReady, CniCalled]

foundInCluster: [missing, web]
predictions:
  - { id: missing, kind: choice, options: [image, kubelet, network] }
  - { id: web, kind: choice, options: [pending, creating, running] }

checks:
  - id: predict-missing
    prediction: missing
    diagnoses:
      - { answer: image, misconception: one-goal/not-ready-is-an-image }
      - { answer: kubelet, misconception: one-goal/not-ready-is-an-image }
  - id: predict-web
    prediction: web
    diagnoses:
      - { answer: running, misconception: one-goal/the-network-comes-along }
  - { id: nodes-ready, points: 3, code: true }
  - { id: web-runs, points: 2, code: true }
  - { id: web-answers, points: 2, code: true }
  - { id: same-app, guard: true, code: true }
prerequisites: { web-runs: [nodes-ready], web-answers: [nodes-ready, web-runs] }
