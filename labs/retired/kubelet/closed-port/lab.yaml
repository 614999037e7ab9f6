schema: workbook.lab/v2
seed: 214
answer: predictions
kind: fault injection
claims: [001-64, 002-20, 004-42, 004-71, 004-72]
cluster: { workers: 1, addOns: [metrics-server] }
reducedCluster:
  controllers:
    - deployment
    - replica-set
    - endpoint-slice
    - garbage-collector
    - service-account
    - node-lifecycle
    - taint-eviction
    - pod-gc
  heartbeats: every
files: [web.yaml, late.yaml]
setUp:
  - kubectl apply -f web.yaml
  - kubectl wait --for=condition=Ready pod/web --timeout=30s
schedules: 1
parameters: { wallSeconds: { from: 1, to: 5, step: 1, simplest: 1 } }

predictions:
  - id: commands
    kind: classes
    items: [logs, get-pods, exec, delete, port-forward]
    classes: [works, fails]
  - { id: node, kind: classes, items: [ready, new-pod, top, restart], classes: [works, fails] }
  - { id: wall, kind: choice, options: [laptop-to-node, node-to-server, server-to-node] }

checks:
  - id: commands
    points: 3
    prediction: commands
    diagnoses:
      - { cell: logs, answer: works, message: reads-only-the-api, misconception: kubelet/logs-are-in-the-api }
      - { cell: get-pods, answer: fails, message: all-fails, misconception: kubelet/server-calls-the-node }
      - cell: delete
        answer: fails
        message: delete-is-a-call
        misconception: kubelet/server-calls-the-node
  - id: node
    points: 3
    prediction: node
    diagnoses:
      - cell: new-pod
        answer: fails
        message: start-is-a-call
        misconception: kubelet/server-calls-the-node
      - { cell: ready, answer: fails, message: lost, misconception: kubelet/server-calls-the-node }
      - { cell: restart, answer: fails, message: remote-probes, misconception: probes/control-plane-probes }
  - id: wall
    prediction: wall
    diagnoses:
      - { answer: node-to-server, misconception: kubelet/logs-are-in-the-api }
      - { answer: laptop-to-node, misconception: kubelet/kubectl-calls-the-node }
