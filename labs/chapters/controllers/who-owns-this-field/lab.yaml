schema: workbook.lab/v2
version: 2
seed: 194
answer: files
kind: kubectl task
views: [object, timeline, cluster]
claims: [002-77, 002-80, 002-82, 003-10]
simulatedOnly: several-writers
cluster: { workers: 1 }
reducedCluster: true
files: [first.yaml, web.yaml]
editable: [web.yaml]
setUp:
  - kubectl apply --server-side --field-manager=team -f first.yaml
  - kubectl patch deployment web --subresource=scale --type=merge --field-manager=autoscaler -p '{"spec":{"replicas":2}}'
  - kubectl set image deployment/web web=workbook.example/web-app:2.0 --field-manager=release-bot
  - kubectl annotate deployment web owner=shop --field-manager=portal
settle:
  - kubectl rollout status deployment/web
  - sleep 30
apply: []
mayChange: [Deployment default/web]
settleSeconds: 60
durationSeconds: 30
schedules: 8
parameters: { replicas: { from: 3, to: 6, step: 1, simplest: 3 } }
idle: [control-plane/garbage-collector-controller, control-plane/service-account-controller]
storyEvents: [CommandEnded]

predictions:
  - id: owners
    kind: table
    rows: [replicas, image, owner-note, selector, ready-replicas]
    columns:
      - { id: owner, kind: choice, options: [team, autoscaler, release-bot, portal, kube-controller-manager] }
  - { id: next-apply, kind: number, unit: count }

picture:
  view: apps
  apps: [{ name: web, image: "workbook.example/web-app:2.0", labels: { tier: front } }]

checks:
  - id: owners
    points: 3
    prediction: owners
    diagnoses:
      - cell: replicas/owner
        answer: kube-controller-manager
        message: controller-wishes
        misconception: controllers/controller-defines-desired
      - cell: image/owner
        answer: team
        message: first-writer
        misconception: controllers/first-writer-owns
      - cell: replicas/owner
        answer: team
        message: first-writer
        misconception: controllers/first-writer-owns
      - cell: ready-replicas/owner
        answer: team
        message: user-reports
        misconception: controllers/controller-defines-desired
  - id: next-apply
    prediction: next-apply
    diagnoses:
      - { answer: 0, message: overwrites, misconception: controllers/apply-overwrites }
  - { id: labelled, points: 2, code: true }
  - { id: applies-twice, points: 2, code: true }
  - { id: scale-kept, points: 2, guard: true, code: true }
  - { id: image-kept, guard: true, code: true }
