schema: workbook.lab/v2
version: 5
seed: 63
answer: files
kind: fault injection
claims: [000-42, 000-45, 001-75, 001-76, 003-14]
cluster: { workers: 1 }
reducedCluster: true
editable: [office.yaml]
setUp: [kubectl apply -f service.yaml]
settleSeconds: 15
durationSeconds: 100
idle:
  - control-plane/garbage-collector-controller
  - control-plane/service-account-controller
  - control-plane/deployment-controller
  - control-plane/replica-set-controller
  - control-plane/kube-scheduler
storyEvents: [ContainerExited, Unhealthy]

predictions:
  - { id: fails, kind: choice, options: [none, shop, admin, both] }
  - { id: shown, kind: choice, options: [0/2, 1/2, 2/2] }

picture: { view: sockets, pod: office, service: office, manifest: office.yaml }

checks:
  - id: predict-fails
    prediction: fails
    diagnoses:
      - { answer: none, misconception: pods/containers-have-their-own-ip }
      - { answer: shop, misconception: pods/containers-have-their-own-ip }
      - { answer: both, misconception: pods/containers-have-their-own-ip }
  - id: predict-shown
    prediction: shown
    diagnoses:
      - { answer: 2/2, misconception: pods/containers-have-their-own-ip }
  - { id: both-run, points: 2, code: true }
  - { id: shop-answers, code: true }
  - { id: admin-answers, points: 2, code: true }
  - { id: own-probe, points: 2, code: true }
  - { id: one-pod, guard: true, code: true }
prerequisites: { admin-answers: [both-run], own-probe: [both-run] }
