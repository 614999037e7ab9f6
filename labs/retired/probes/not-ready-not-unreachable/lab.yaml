schema: workbook.lab/v2
seed: 245
answer: predictions
kind: ordering
claims: [002-48, 002-53, 002-54]
reducedCluster: true
apply: [kubectl apply -f web.yaml]
settleSeconds: 60
settledWhen: ready.web == 1
durationSeconds: 90
faults:
  - id: opens
    atSeconds: 2
    steps:
      - faults:
          - kind: traffic
            client:
              name: open
              to: { service: default/web }
              exchange: { kind: http, port: 8080, path: / }
              ratePerSecond: 10
              node: worker-2
              isKeptAlive: true
  - id: closes
    atSeconds: 10
    steps: [{ faults: [{ kind: container, namespace: default, pod: web, change: write /tmp/closed 1 }] }]
  - id: new-clients
    atSeconds: 60
    steps:
      - faults:
          - kind: traffic
            client:
              name: service
              to: { service: default/web }
              exchange: { kind: http, port: 8080, path: / }
              ratePerSecond: 10
              node: worker-2
              isKeptAlive: false
          - kind: traffic
            client:
              name: pod-ip
              to: { pod: default/web }
              exchange: { kind: http, port: 8080, path: / }
              ratePerSecond: 10
              node: worker-2
              isKeptAlive: false
idle:
  - control-plane/garbage-collector-controller
  - control-plane/service-account-controller
  - control-plane/deployment-controller
  - control-plane/replica-set-controller
  - control-plane/kube-scheduler

predictions:
  - { id: service, kind: choice, options: [answered, refused, silent] }
  - { id: pod-ip, kind: choice, options: [answered, refused, silent] }
  - { id: open, kind: choice, options: [goes-on, cut, moved] }
  - { id: restarts, kind: number, unit: count }
  - { id: endpoint, kind: choice, options: [marked, removed, unchanged] }

runs:
  - steps:
      - play: scenario
      - each: [service, pod-ip]
        observe: <<id>>
        cel: 'traffic["<<id>>"].failed * 2 < traffic["<<id>>"].requests ? "answered" : "refused"'
      - observe: open
        cel: 'traffic.open.failed * 2 < traffic.open.requests ? "goes-on" : "cut"'
      - show: kubectl get pods -o wide
      - observe: restarts
        cel: size(events.filter(e, e.reason == "Started" && e.name == "web"))
      - kubectl get endpointslices -o json | jq -c '.items[].endpoints[] | {addresses, conditions}'
      - observe: endpoint
        cel: >-
          stdout.contains('"ready":false') ? "marked" : stdout.contains("10.244.") ? "unchanged" : "removed"

# Any number of restarts shows the same misconception.
checks:
  - id: service
    prediction: service
    diagnoses:
      - { answer: answered, misconception: probes/service-knows-health }
      - { answer: silent, misconception: probes/not-ready-is-unreachable }
  - id: pod-ip
    prediction: pod-ip
    diagnoses:
      - { answer: refused, misconception: probes/not-ready-is-unreachable }
      - { answer: silent, misconception: probes/not-ready-is-unreachable }
  - id: open
    prediction: open
    diagnoses:
      - { answer: cut, misconception: probes/not-ready-is-unreachable }
      - { answer: moved, misconception: probes/service-owns-the-pod-ip }
  - id: restarts
    prediction: restarts
    diagnoses:
      - { answer: 1, message: readiness-restarts, misconception: probes/readiness-restarts }
    diagnosisTolerance: 1000000
  - id: endpoint
    prediction: endpoint
    diagnoses:
      - { answer: removed, misconception: probes/not-ready-is-unreachable }
      - { answer: unchanged, misconception: probes/readiness-restarts }
