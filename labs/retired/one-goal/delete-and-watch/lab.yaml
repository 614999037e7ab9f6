schema: workbook.lab/v2
version: 2
seed: 11
answer: commands
claims: [000-02, 000-04, 001-02, 001-03, 001-13]
cluster: { workers: 3 }
durationSeconds: 60
idle: [control-plane/service-account-controller]
storyEvents: [ObjectCreated, ObjectDeleted]

predictions:
  - { id: what, kind: choice, options: [gone, same-pods, new-pods] }
  - { id: who, kind: choice, options: [kubelet, scheduler, deployment-controller, replica-set-controller] }
  - { id: kubelet, kind: choice, options: [nothing, restarts] }

checks:
  - id: predict-what
    prediction: what
    diagnoses:
      - { answer: same-pods, misconception: one-goal/the-same-pod-comes-back }
  - id: predict-who
    prediction: who
    diagnoses:
      - { answer: kubelet, misconception: one-goal/kubelet-recreates }
      - { answer: scheduler, misconception: one-goal/kubelet-recreates }
  - id: predict-kubelet
    prediction: kubelet
    diagnoses:
      - { answer: restarts, misconception: one-goal/kubelet-recreates }
  - { id: replaced, points: 3, code: true }
  - { id: three-ready, points: 2, code: true }
  - { id: not-by-hand, guard: true, code: true }
