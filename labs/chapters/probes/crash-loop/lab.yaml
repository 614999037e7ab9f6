schema: workbook.lab/v2
version: 2
answer: commands
kind: fault injection
claims: [002-47, 002-48, 002-50]
level:
  series: probes
  number: 4
  section: events
  draws: run
  begin: { prompt: kubectl get pods, line: 11 }
  example: |
    kubectl describe KIND NAME
    kubectl logs deploy/NAME
    kubectl apply -f FILE
cluster: { nodes: [{ name: worker-1, images: all }] }
editable: [shop.yaml]
setUp:
  - kubectl create service clusterip shop --tcp=8080:80
  - kubectl apply -f shop.yaml
  - sleep 62
mayChange: [Deployment default/shop, ReplicaSet default/shop-*, Pod default/shop-*]
mustKeep: [Deployment default/shop spec.template.spec.containers.*.image]
settleSeconds: 6
durationSeconds: 70

reads:
  listed: { from: pods, of: shop-* }
  whole: { from: [pods, deployments], matches: '"spec"' }
  event: { from: [events, pods], matches: Liveness probe failed }
  port: { from: log, matches: 'Starting up on port 80\b' }

picture:
  view: vitals
  app: shop
  checksOnly: true
  facts:
    status: { source: pods, value: [CrashLoopBackOff, "(* ago)"], look: kubectl get pods, hides: [status] }
    event: { goal: cause, value: Liveness probe failed, look: kubectl get events, hides: [probes] }
    port: { value: Starting up on port 80, look: kubectl logs deploy/shop }

checks:
  - { id: cause, code: true }
  - { id: served, code: true }
  - { id: killed, code: true }
prerequisites: { killed: [served] }
