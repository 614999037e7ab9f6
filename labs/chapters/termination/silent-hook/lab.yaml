schema: workbook.lab/v2
version: 3
answer: commands
kind: fault injection
claims: [002-26, 002-31]
level:
  series: termination
  number: 5
  section: events
  draws: run
  begin: { prompt: kubectl get events --field-selector type=Warning, line: 13 }
  example: |
    kubectl logs deploy/NAME
    kubectl exec deploy/NAME -- COMMAND
    kubectl apply -f FILE
cluster: { nodes: [{ name: worker-1, images: all }] }
editable: [web.yaml]
setUp:
  - kubectl create service clusterip web --tcp=80
  - kubectl apply -f web.yaml
  - sleep 4
  # The last release has left its events.
  - kubectl rollout restart deployment/web
  - sleep 6
mayChange: [Deployment default/web, ReplicaSet default/web-*, Pod default/web-*]
mustKeep:
  - Deployment default/web spec.template.spec.containers.*.image
  - Deployment default/web spec.template.spec.containers.*.env
traffic: [{ name: users, service: web, port: 80, requestsPerSecond: 8 }]
settleSeconds: 10
durationSeconds: 14
faults:
  - { atSeconds: 1, delay: { from: control-plane/kube-apiserver, to: worker-1/kube-proxy, millis: 3500 } }
  - { atSeconds: 2, steps: [{ background: kubectl rollout restart deployment/web }] }

reads:
  event: { from: [events, pods], matches: FailedPreStopHook }
  missing: { from: [exec, pods, events], matches: '\bsleep\W+: (executable file not found|stat )' }
  shell: { from: exec, of: web-*, matches: '\b(sh|bash|ls|which)\W+: (executable file not found|stat )' }
  program: { from: exec, matches: executable file not found|no such file or directory }
  logs: { from: log }

picture:
  view: lanes
  show: handover
  axisSeconds: 10
  checksOnly: true
  facts:
    event: { goal: warning, value: FailedPreStopHook, look: kubectl get events, hides: [hook] }
    missing:
      goal: cause
      value: ['sleep": executable file not found', 'sleep": stat']
      look: kubectl exec deploy/web -- sleep 5
      hides: [hook, program]

checks:
  - { id: warning, code: true }
  - { id: cause, code: true }
  - { id: no-lost, code: true }
prerequisites: { cause: [warning] }
