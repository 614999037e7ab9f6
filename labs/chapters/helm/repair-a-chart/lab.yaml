schema: workbook.lab/v2
seed: 483
answer: files
simulatedOnly: own-nodes
cluster: { nodes: [{ name: worker-1, images: all }] }
editable: [chart/templates/deployment.yaml, chart/templates/service.yaml]
files:
  - chart/templates/deployment.yaml
  - chart/templates/service.yaml
  - chart/values.yaml
  - chart/Chart.yaml
  - lunch.yaml
  - dinner.yaml
apply:
  - helm upgrade --install lunch ./chart -f lunch.yaml
  - helm upgrade --install dinner ./chart -f dinner.yaml
durationSeconds: 8

picture:
  view: requests
  apps:
    - name: lunch
      replicas: 1
      parts:
        [{ kind: memory, command: "kubectl get deployment lunch -o jsonpath='{.spec..limits.memory}'", wanted: 64Mi }]
    - name: dinner
      replicas: 2
      parts:
        [{ kind: memory, command: "kubectl get deployment dinner -o jsonpath='{.spec..limits.memory}'", wanted: 128Mi }]
  requests: [{ service: lunch, to: lunch }, { service: dinner, to: dinner }]

checks:
  - id: limits
    conditions:
      - each: { lunch: 64Mi, dinner: 128Mi }
        object: deployment/<<id>>
        field: spec.template.spec.containers.*.resources.limits.memory
        equals: <<value>>
      - message: other-values
        command: helm template dinner ./chart -f dinner.yaml --set resources.limits.memory=32Mi | grep memory
        contains: 32Mi
  - id: replicas
    conditions:
      - { object: deployment/lunch, field: status.readyReplicas, equals: 1 }
      - { object: deployment/dinner, field: status.readyReplicas, equals: 2 }
      - message: other-values
        command: "helm template dinner ./chart -f dinner.yaml --set replicaCount=3 | grep replicas:"
        contains: "3"
  - id: services
    conditions:
      - { endpoints: { service: lunch, pods: 1 } }
      - { endpoints: { service: dinner, pods: 2 } }
prerequisites: { services: [replicas] }

diagnoses:
  - message: limits/none
    checks: [limits]
    objects: deployments
    cel: objects.exists(d, d.spec.template.spec.containers.all(c, !c.?resources.?limits.hasValue()))

replies:
  harms: [limits/none]
