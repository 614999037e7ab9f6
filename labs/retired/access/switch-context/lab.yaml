schema: workbook.lab/v2
version: 2
seed: 421
answer: commands
setUp:
  - kubectl create namespace staging
  - sleep 1
  - kubectl run web --image=nginx:1.27
  - kubectl run web --image=nginx:1.27 -n staging
  - kubectl run api --image=nginx:1.27 -n staging
  - sleep 45
mayChange: [Pod staging/web]
durationSeconds: 60

checks:
  - id: context
    points: 2
    conditions:
      - { message: context/current, command: kubectl config current-context, matches: ^staging$ }
      - message: context/namespace
        command: kubectl get pod api -o jsonpath='{.metadata.namespace}'
        matches: ^staging$
  - { id: deleted, points: 2, conditions: [{ object: pod/web, namespace: staging, absent: true }] }
  - id: original
    guard: true
    conditions:
      - command: kubectl --context=kubernetes-admin@kubernetes get serviceaccount default -o jsonpath='{.metadata.namespace}'
        matches: ^default$
  - { id: others, scope: true }
