schema: workbook.lab/v2
version: 3
seed: 185
answer: commands
claims: [002-68, 002-82]
simulatedOnly: commands
cluster: { nodes: [{ name: node-a, cpuMilli: 2000 }, { name: node-b, cpuMilli: 2000 }] }
files: [api.yaml, batch.yaml, 700m.yaml, 1500m.yaml, 3000m.yaml]
setUp:
  - kubectl cordon node-b
  - kubectl apply -f api.yaml -f batch.yaml
  - kubectl rollout status deployment batch
  - kubectl wait --for=condition=Ready pod/api --timeout=60s
  - kubectl uncordon node-b
mayChange: [Pod default/api, Deployment default/batch, Node node-*]
durationSeconds: 20
storyEvents: [ResizeStarted, ResizeCompleted, ResizeDeferred, ResizeInfeasible]

predictions:
  - id: sizes
    kind: classes
    items: [700m, 1500m, 3000m]
    classes: [refused, restarted, moved, done, deferred, infeasible]

runs:
  - each: [700m, 1500m, 3000m]
    steps:
      - kubectl patch pod api --subresource=resize --patch-file=<<id>>.yaml
      - sleep 10
      - >-
        kubectl get pod api -o json | jq '.status | {cpu: .containerStatuses[0].resources.requests.cpu,
        resize: [.conditions[] | select(.type | startswith("PodResize")) | .reason]}'
      - observe: sizes/<<id>>
        cel: >-
          events.exists(e, e.verb == "create binding") ? "moved" :
          events.exists(e, e.reason == "Started" && e.name == "api") ? "restarted" :
          stdout.contains("<<id>>") ? "done" :
          stdout.contains("Deferred") ? "deferred" : stdout.contains("Infeasible") ? "infeasible" : "refused"

checks:
  - id: predict-sizes
    points: 3
    prediction: sizes
    diagnoses:
      - cell: 700m
        answer: refused
        message: refused
        misconception: scheduling-methods/requests-are-fixed
      - cell: "*"
        answer: restarted
        message: restarted
        misconception: scheduling-methods/resize-restarts
      - { cell: "*", answer: moved, message: moved, misconception: scheduler/moves-pods }
  - id: grown
    points: 3
    about: pod/api
    conditions:
      - message: grown/pending
        holds: >-
          cluster.pods.all(p, p.metadata.name != "api" || !p.status.?conditions.orValue([]).exists(c,
          c.type == "PodResizePending" && p.status.containerStatuses[0].resources.requests.cpu != "1500m"))
        observed: >-
          cluster.pods.filter(p, p.metadata.name == "api").map(p, p.status.containerStatuses[0].resources.requests.cpu + ". " +
          p.status.conditions.filter(c, c.type == "PodResizePending").map(c, c.reason + ": " + c.message)[0])[0]
      - { object: pod/api, field: status.containerStatuses.0.resources.requests.cpu, equals: 1500m }
  - id: same-api
    guard: true
    critical: true
    about: pod/api
    conditions:
      - holds: size(events.filter(e, e.reason == "Started" && e.kind == "Pod" && e.name.startsWith("api"))) == 1
      - { object: pod/api, field: status.phase, equals: Running }
  - id: batch-runs
    guard: true
    conditions:
      - { object: deployment/batch, field: status.readyReplicas, equals: 1 }

diagnoses:
  - checks: [grown]
    message: grown/by-patch
    holds: commands.exists(c, c.stderr.contains("pod updates may not change fields"))
