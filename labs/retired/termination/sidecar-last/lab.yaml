schema: workbook.lab/v2
seed: 265
answer: predictions
kind: ordering
claims: [002-28, 002-30, 002-33]
cluster: { workers: 1 }
reducedCluster: true
apply: [kubectl apply -f sidecars.yaml]
settleSeconds: 60
settledWhen: size(events.filter(e, e.reason == "Started" && e.name in ["calm", "late"])) == 6
durationSeconds: 45
faults: [{ id: deleted, atSeconds: 2, steps: [{ background: kubectl delete pods calm late --wait=false }] }]
idle:
  - control-plane/garbage-collector-controller
  - control-plane/service-account-controller
  - control-plane/deployment-controller
  - control-plane/replica-set-controller
  - control-plane/kube-scheduler
  - control-plane/endpoint-slice-controller
  - worker-1/kube-proxy

predictions:
  - { id: start-order, kind: order, steps: [app, logger, proxy] }
  - { id: stop-order, kind: order, steps: [proxy, app, logger] }
  - { id: calm, kind: number, unit: s }
  - id: late
    kind: table
    rows: [logger, proxy]
    columns:
      - { id: signal, kind: number, unit: s }
      - { id: code, kind: choice, options: ["0", "137", "143"] }

runs:
  - start: opened
    steps:
      - play: apply
      - show: kubectl get pods -o wide
      # A fieldPath looks like spec.initContainers{proxy}.
      - observe: start-order
        cel: >-
          events.filter(e, e.reason == "Started" && e.name == "calm").map(e, e.facts.fieldPath.findAll("[^{}]+")[1])
  - steps:
      - kubectl delete pod calm --wait=false
      - sleep 45
      - observe: stop-order
        cel: events.filter(e, e.reason == "SignalSent").map(e, e.facts.container)
      - { observe: calm, last: event.reason == "ContainerExited", cel: event.seconds }
  - steps:
      - kubectl delete pod late --wait=false
      - sleep 45
      - each: [logger, proxy]
        observe: late/<<id>>/signal
        first: event.reason == "SignalSent" && event.facts.container == "<<id>>"
        cel: event.seconds
      - each: [logger, proxy]
        observe: late/<<id>>/code
        first: event.reason == "ContainerExited" && event.facts.container == "<<id>>"
        cel: string(event.facts.exitCode)

checks:
  - { id: start-order, prediction: start-order, before: [[proxy, logger], [logger, app]] }
  - id: stop-order
    points: 2
    prediction: stop-order
    before: [[app, logger], [logger, proxy]]
    diagnoses:
      - { pair: [app, proxy], message: sidecars-first, misconception: termination/same-order-as-start }
      - { pair: [logger, proxy], message: same-order, misconception: termination/same-order-as-start }
  - id: calm
    prediction: calm
    tolerance: 1
    diagnoses:
      - { answer: 5, message: all-at-once, misconception: termination/all-at-once }
    diagnosisTolerance: 1
  - id: late-signal
    points: 2
    prediction: late
    columns: [signal]
    tolerance: { signal: 0.9 }
    diagnoses:
      - { cell: logger/signal, answer: 0, message: all-at-once, misconception: termination/all-at-once }
      - { cell: proxy/signal, answer: 0, message: all-at-once, misconception: termination/all-at-once }
  - id: late-code
    points: 2
    prediction: late
    columns: [code]
    diagnoses:
      - cell: "*/code"
        answer: "0"
        message: own-grace
        misconception: termination/sidecars-have-their-own-grace
