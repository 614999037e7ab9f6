schema: workbook.lab/v2
version: 2
seed: 213
answer: commands
claims: [000-15, 002-20, 004-42, 004-68, 004-69]
simulatedOnly: commands
cluster:
  workers: 1
  nodes:
    worker-1:
      manifests:
        legacy.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: legacy, labels: { app: legacy } }
          spec:
            terminationGracePeriodSeconds: 2
            containers: [{ name: legacy, image: workbook.example/web-app:1.0 }]
files: [web.yaml, plain.yaml]
setUp:
  - kubectl apply -f plain.yaml
  - kubectl wait --for=condition=Ready pod/plain --timeout=30s
settle:
  - kubectl wait --for=condition=Ready pod --all --timeout=60s
mayChange:
  - File worker-1:/etc/kubernetes/manifests/legacy.yaml
schedules: 1
parameters: { silenceSeconds: { from: 1, to: 5, step: 1, simplest: 1 } }
idle: [control-plane/service-account-controller, control-plane/garbage-collector-controller]
storyEvents: [ContainerStarted, ContainerExited]

predictions:
  - { id: reboot, kind: many, options: [plain, legacy] }
  - { id: mirror, kind: choice, options: [ended, restarted, unnoticed] }

checks:
  - id: reboot
    points: 2
    prediction: reboot
    diagnoses:
      - { answer: plain, misconception: kubelet/remembers-its-pods }
      - { answer: legacy, misconception: kubelet/needs-the-api-server }
  - id: mirror
    prediction: mirror
    diagnoses:
      - { answer: ended, misconception: kubelet/mirror-is-the-pod }
      - { answer: restarted, misconception: kubelet/mirror-is-the-pod }
  - { id: alone, points: 3, code: true }
  - { id: stays, code: true }
  - { id: legacy-gone, points: 2, code: true }
prerequisites: { stays: [alone] }

replies:
  harms: [ordinary]
  mayBreak: ["File control-plane:/etc/kubernetes/*"]
