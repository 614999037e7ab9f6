schema: workbook.lab/v2
version: 2
seed: 34
answer: files
picture: none
kind: code
claims: [004-17, 004-18, 004-20, 004-21]
cluster: { workers: 1 }
reducedCluster: true
editable: [add.ts]
setUp:
  - kubectl create configmap account --from-literal=total=0 --from-literal=owner=ada
apply: []
mayChange: anything
durationSeconds: 5
schedules: 100
parameters:
  gapMillis: { from: 0, to: 12, step: 1, simplest: 0 }
  lagMillis: { from: 0, to: 40, step: 4, simplest: 0 }
  savings: { from: 0, to: 900, step: 50, simplest: 0 }
idle:
  - control-plane/garbage-collector-controller
  - control-plane/service-account-controller
  - control-plane/deployment-controller
  - control-plane/replica-set-controller
  - control-plane/kube-scheduler
  - control-plane/endpoint-slice-controller
  - worker-1/kube-proxy
storyEvents: [ObjectUpdated]

predictions:
  - { id: unlocked, kind: choice, options: [both, one, none] }

checks:
  - id: unlocked
    prediction: unlocked
    diagnoses:
      - { answer: both, misconception: etcd/optimism-protects-always }
      - { answer: none, misconception: etcd/last-writer-is-refused }
  - { id: nothing-lost, points: 4, code: true }
  - { id: no-storm, points: 2, guard: true, code: true }
  - { id: owner-kept, guard: true, code: true }
