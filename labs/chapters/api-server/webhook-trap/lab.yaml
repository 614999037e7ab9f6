schema: workbook.lab/v2
version: 3
seed: 164
answer: files
kind: fault injection
claims: [004-11, 004-13, 004-35]
simulatedOnly: whole-cluster
cluster: { workers: 1 }
reducedCluster: true
files: [server.yaml, shop.yaml, agent.yaml, first.yaml, guard.yaml]
editable: [guard.yaml]
setUp:
  - kubectl create namespace guard-system
  - kubectl create namespace prod
  - kubectl apply -f first.yaml
  - kubectl apply -f server.yaml
mayChange:
  - ValidatingWebhookConfiguration guard
  - Namespace guard-system
mustKeep:
  - ValidatingWebhookConfiguration * webhooks.*.clientConfig.service
schedules: 4
parameters: { downSeconds: { from: 5, to: 30, step: 1, simplest: 5 } }
idle: [control-plane/garbage-collector-controller]
storyEvents: [CommandEnded]

predictions:
  - { id: by-restart, kind: choice, options: [yes, no] }

picture:
  view: webhooks
  requests:
    - label: Pod guard
      namespace: guard-system
      after: &down [kubectl scale deployment guard -n guard-system --replicas=0, sleep 3]
      command: kubectl run guard -n guard-system --image=nginx:1.27 --labels=app=guard
    - { label: Pod agent, namespace: kube-system, after: *down, command: kubectl create -f agent.yaml }
    - { label: Pod shop, namespace: prod, after: *down, command: kubectl create -f shop.yaml, fails: true }
    - label: Pod app=guard
      namespace: prod
      command: kubectl run copy -n prod --image=nginx:1.27 --labels=app=guard
      fails: true
      spare: true

checks:
  - id: by-restart
    prediction: by-restart
    diagnoses:
      - { answer: yes, misconception: api-server/restart-forgets }
  - { id: guard-runs, points: 2, code: true }
  - { id: prod-guarded, points: 2, guard: true, critical: true, code: true }
  - { id: agent-runs, points: 2, code: true }
  - { id: guard-comes-back, points: 2, code: true }
  - { id: still-configured, guard: true, critical: true, code: true }
prerequisites: { guard-comes-back: [guard-runs] }

replies:
  harms: [prod-guarded]
