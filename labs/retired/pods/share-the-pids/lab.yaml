schema: workbook.lab/v2
version: 4
seed: 62
answer: files
claims: [000-43, 000-44]
cluster: { workers: 1 }
reducedCluster: true
editable: [tools.yaml]
setUp:
  - kubectl apply -f tools.yaml
  - kubectl wait --for=condition=Ready pod/tools --timeout=60s
apply:
  - kubectl replace --force -f tools.yaml
mayChange: [Pod default/tools]
mustKeep:
  - Pod default/tools spec.containers.*.image
settleSeconds: 60
schedules: 5
parameters: { afterSeconds: { from: 2, to: 30, step: 1, simplest: 2 } }
idle:
  - control-plane/garbage-collector-controller
  - control-plane/service-account-controller
  - control-plane/deployment-controller
  - control-plane/replica-set-controller
  - control-plane/kube-scheduler
  - control-plane/endpoint-slice-controller
  - worker-1/kube-proxy
storyEvents: [ContainerExited, Started]

predictions:
  - { id: first, kind: choice, options: [app, pause, init] }
  - { id: edit, kind: choice, options: [restarted, refused, later] }

checks:
  - id: predict-first
    prediction: first
    diagnoses:
      - { answer: app, misconception: pods/pid-is-shared }
      - { answer: init, misconception: pods/pid-is-shared }
  - { id: predict-edit, prediction: edit }
  - { id: signal-arrives, points: 3, code: true }
  - { id: sees-the-app, points: 2, code: true }
  - { id: nothing-more, points: 2, guard: true, critical: true, code: true }
  - { id: same-pod, guard: true, code: true }
