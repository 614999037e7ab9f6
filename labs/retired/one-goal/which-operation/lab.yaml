schema: workbook.lab/v2
seed: 12
answer: predictions
kind: ordering
claims: [000-03, 000-04, 000-06, 000-07, 001-06, 001-11, 001-13, 001-14, 001-15]
reducedCluster: true
apply: [kubectl apply -f web.yaml]
settleSeconds: 60
settledWhen: ready.web == 2
durationSeconds: 70
faults:
  - { id: scaled, atSeconds: 5, steps: [{ background: kubectl scale deployment web --replicas=4 }] }
  - id: crash
    atSeconds: 15
    steps: [{ faults: [{ kind: container, namespace: default, pod: <<podOf/web>>, change: crash 1 }] }]
  - { id: deleted, atSeconds: 25, steps: [{ background: kubectl delete pod <<podOf/web/1>> --wait=false }] }
  - {
      id: image,
      atSeconds: 35,
      steps: [{ background: "kubectl set image deployment/web web=workbook.example/web-app:2.0" }],
    }
  - { id: fewer, atSeconds: 60, steps: [{ background: kubectl scale deployment web --replicas=2 }] }
idle: [control-plane/service-account-controller]

predictions:
  - id: events
    kind: table
    rows:
      - two-to-four
      - stored
      - bound
      - one-missing
      - second-pod
      - new-set
      - two-missing
      - second-address
      - container-again
      - old-set-down
      - first-set
      - four-to-two
      - out-of-service
      - new-image
    columns:
      - id: operation
        kind: choice
        options: [deploy, replicate, schedule, balance, scale, heal, roll-out]

runs:
  - start: opened
    steps:
      - play: apply
      - play: scenario
      # Each event must occur in the run. Where it has two operations, both are right.
      - observe: events/<<id>>/operation
        first: <<when>>
        cel: '"<<operations>>".split(" ")'
        each:
          stored:
            operations: deploy
            when: event.reason == "ObjectCreated" && event.kind == "Deployment" && event.name.startsWith("web")
          first-set:
            operations: deploy replicate
            when: event.reason == "ObjectCreated" && event.kind == "ReplicaSet" && event.name.startsWith("web")
          second-pod:
            operations: replicate
            when: event.reason == "ObjectCreated" && event.kind == "Pod" && event.name.startsWith("web")
          bound:
            operations: schedule
            when: event.verb == "create binding"
          second-address:
            operations: balance
            when: event.reason == "EndpointsWritten" && event.facts.ready == 2
          two-to-four:
            operations: scale
            when: event.reason == "ReplicaSetScaled" && event.facts.from == 2 && event.facts.to == 4
          two-missing:
            operations: scale
            when: event.reason == "TooFewPods" && event.facts.missing == 2
          container-again:
            operations: heal
            when: >-
              event.reason == "Started" &&
              events.exists(e, e.id < event.id && e.reason == "ContainerExited" && e.facts.exitCode == 1)
          out-of-service:
            operations: balance heal
            when: >-
              event.reason == "EndpointsWritten" && event.facts.ready == 3 &&
              events.exists(e, e.id < event.id && e.reason == "ContainerExited" && e.facts.exitCode == 1)
          one-missing:
            operations: heal
            when: event.reason == "TooFewPods" && event.facts.missing == 1
          new-image:
            operations: roll-out
            when: event.kind == "Deployment" && event.verb == "patch"
          new-set:
            operations: roll-out
            when: >-
              event.reason == "ObjectCreated" && event.kind == "ReplicaSet" && event.name.startsWith("web") &&
              events.exists(e, e.id < event.id && e.reason == event.reason && e.kind == event.kind)
          old-set-down:
            operations: roll-out
            when: event.reason == "ReplicaSetScaled" && event.facts.from == 4 && event.facts.to == 3
          four-to-two:
            operations: scale
            when: event.reason == "ReplicaSetScaled" && event.facts.from == 4 && event.facts.to == 2

checks:
  - id: beginnings
    points: 2
    prediction: events
    rows: [stored, first-set, second-pod, bound, second-address]
    diagnoses:
      - cell: bound/operation
        answer: replicate
        message: controller
        misconception: one-goal/controllers-place-pods
  - id: numbers
    points: 3
    prediction: events
    rows: [two-to-four, two-missing, one-missing, four-to-two]
    diagnoses:
      - cell: one-missing/operation
        answer: scale
        message: healing
        misconception: one-goal/healing-is-scaling
      - cell: two-missing/operation
        answer: heal
        message: scaling
        misconception: one-goal/healing-is-scaling
  - id: changes
    points: 3
    prediction: events
    rows: [container-again, out-of-service, new-image, new-set, old-set-down]
    diagnoses:
      - cell: old-set-down/operation
        answer: scale
        message: down
        misconception: one-goal/rollout-is-scaling
