schema: workbook.lab/v2
version: 4
seed: 484
answer: files
simulatedOnly: own-nodes
cluster: { nodes: [{ name: worker-1, images: all }] }
editable: [overlays/production/kustomization.yaml]
setUp:
  - kubectl create namespace staging
  - kubectl create namespace production
  - kubectl apply -k overlays/staging
  - sleep 3
apply: [kubectl apply -k overlays/production]
durationSeconds: 60

picture:
  view: apps
  apps:
    - name: api
      namespace: staging
      image: workbook.example/web-app:1.0
      parts:
        - { kind: variable, name: LOG_LEVEL, command: kubectl exec -n staging deployment/api -- printenv LOG_LEVEL }
        - { kind: variable, name: CURRENCY, command: kubectl exec -n staging deployment/api -- printenv CURRENCY }
    - name: api
      namespace: production
      replicas: 2
      image: workbook.example/web-app:2.0
      parts:
        - {
            kind: variable,
            name: LOG_LEVEL,
            command: kubectl exec -n production deployment/api -- printenv LOG_LEVEL,
            wanted: warn,
          }
        - {
            kind: variable,
            name: CURRENCY,
            command: kubectl exec -n production deployment/api -- printenv CURRENCY,
            wanted: EUR,
          }
        - kind: memory
          command: kubectl get deployment api -n production -o jsonpath='{.spec..limits.memory}'
          wanted: 128Mi

checks:
  - id: replicas
    conditions:
      - objects: deployments
        namespace: production
        cel: objects.map(d, d.status.?readyReplicas.orValue(0)) == [2]
        observed: objects.map(d, string(d.status.?readyReplicas.orValue(0))).join(", ")
  - id: image
    conditions:
      - objects: deployments
        namespace: production
        cel: objects[0].spec.template.spec.containers.all(c, c.image == "workbook.example/web-app:2.0")
        observed: objects[0].spec.template.spec.containers.map(c, c.image).join(", ")
  - id: settings
    conditions:
      - command: kubectl exec -n production $(kubectl get deployments -n production -o name) -- sh -c 'echo LOG_LEVEL=$LOG_LEVEL CURRENCY=$CURRENCY'
        matches: ^LOG_LEVEL=warn CURRENCY=EUR$
  - id: limit
    conditions:
      - { amount: { app: api, of: limits.memory, min: 128Mi, max: 128Mi }, namespace: production }
  - { id: others, scope: true }
prerequisites: { settings: [replicas] }

diagnoses:
  - message: settings/lost
    checks: [settings]
    command: kubectl exec -n production $(kubectl get deployments -n production -o name) -- sh -c 'echo CURRENCY=$CURRENCY'
    matches: ^CURRENCY=$

replies:
  harms: [settings/lost]
