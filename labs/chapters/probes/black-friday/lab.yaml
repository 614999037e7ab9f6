schema: workbook.lab/v2
version: 2
answer: files
kind: fault injection
claims: [002-48, 002-50, 002-53, 002-56]
level:
  series: probes
  number: 7
  section: what-probes-cannot-repair
  finale: true
  begin: { line: 17 }
  example: |
    # <<defaults>>
    readinessProbe:
      httpGet: { path: /PATH, port: 8080 }
      periodSeconds: 10
      timeoutSeconds: 1
      failureThreshold: 3
cluster:
  nodes: [{ name: worker-1, images: all, kubelet: { startedAfterRestart: fixed } }]
  outside: [{ name: database, ports: [5432] }]
reducedCluster: true
simulatedOnly: whole-cluster
editable: [shop.yaml]
setUp:
  - kubectl create service clusterip shop --tcp=8080
  - kubectl create configmap shop --from-literal=START_SECONDS=12 --from-literal=DEPENDS_ON=database:5432 --from-literal='HTTP_PATHS=/healthz=200!'
  - sleep 5
mustKeep:
  - Deployment default/shop spec.replicas
  - Deployment default/shop spec.template.spec.containers.*.image
  - Deployment default/shop spec.template.spec.containers.*.command
  - Deployment default/shop spec.template.spec.containers.*.env
  - Deployment default/shop spec.template.spec.containers.*.envFrom
durationSeconds: 107
faults: [{ atSeconds: 33, forSeconds: 14, outside: { name: database, condition: down } }]

picture: { view: vitals, app: shop, byStep: true, checksOnly: true }

checks:
  - { id: starts, code: true }
  - { id: outage, code: true }
  - { id: errors, code: true }
  - { id: rush, code: true }
  - { id: killed, code: true }
prerequisites:
  outage: [starts]
  errors: [starts, "outage:outage/killed"]
  rush: [starts, "outage:outage/killed", "errors:errors/killed"]
  killed: [starts]

replies: { harms: [starts/killed] }
