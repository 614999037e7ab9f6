schema: workbook.lab/v2
version: 3
seed: 362
answer: files
claims: [002-05]
simulatedOnly: whole-cluster
cluster:
  workers: 1
  policies: enforced
  clusters:
    - { name: annex, nodes: [{ name: annex-1 }], policies: ignored }
reducedCluster: true
files: [apps.yaml, policy.yaml]
editable: [policy.yaml]
setUp:
  - kubectl apply -f apps.yaml
  - kubectl apply -f apps.yaml --context kubernetes-admin@annex
  - kubectl rollout status deployment db
  - kubectl rollout status deployment cache
  - kubectl rollout status deployment app
  - kubectl rollout status deployment stranger
  - kubectl rollout status deployment db --context kubernetes-admin@annex
  - kubectl rollout status deployment cache --context kubernetes-admin@annex
  - kubectl rollout status deployment app --context kubernetes-admin@annex
  - kubectl rollout status deployment stranger --context kubernetes-admin@annex
  - sleep 2
durationSeconds: 12
faults:
  - { id: replaced, atSeconds: 0, steps: [{ background: kubectl delete pods --all --wait=false }] }
storyEvents: [PacketDropped]

predictions:
  - { id: elsewhere, kind: choice, options: [refused, closed, still-in] }

checks:
  - id: elsewhere
    points: 2
    prediction: elsewhere
    diagnoses:
      - { answer: refused, misconception: isolation/api-server-filters-packets }
      - { answer: closed, misconception: isolation/api-server-filters-packets }
  - { id: stranger, points: 2, code: true }
  - { id: metrics, points: 2, code: true }
  - { id: app, guard: true, critical: true, code: true }
  - { id: others, guard: true, critical: true, code: true }
