schema: workbook.lab/v2
seed: 212
answer: predictions
claims: [000-15, 000-16, 004-71]
cluster: { workers: 1 }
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
apply: [kubectl apply -f web.yaml]
settleSeconds: 20
settledWhen: ready.web == 1

predictions:
  - { id: leases, kind: number, unit: count }
  - { id: nodes, kind: number, unit: count }
  - { id: pods, kind: number, unit: count }
  - { id: noticed, kind: number, unit: s }
  - { id: program, kind: choice, options: [ends, runs, restarts] }

runs:
  # A reduced cluster stops this controller after it has booted.
  - start: &watching
      - faults: [{ kind: restart, process: control-plane/node-lifecycle-controller }]
      - sleep 20
    steps:
      - sleep 600
      - each:
          leases: { kind: Lease, verb: update }
          nodes: { kind: Node, verb: patch status }
          pods: { kind: Pod, verb: patch status }
        observe: <<id>>
        cel: size(events.filter(e, e.kind == "<<kind>>" && e.verb == "<<verb>>" && e.user == "system:node:worker-1"))
      - show: kubectl get lease worker-1 -n kube-node-lease -o custom-columns=RENEWED:.spec.renewTime
      - show: kubectl get node worker-1 -o custom-columns=REPORTED:.status.conditions[0].lastHeartbeatTime
  - start: *watching
    steps:
      - stop: [worker-1/kubelet]
      - observe: noticed
        timeUntil: cluster.nodes.exists(n, n.status.conditions.exists(c, c.type == "Ready" && c.status != "True"))
      - show: kubectl get nodes
      - sleep 5
      - show: ssh worker-1 crictl ps
      - observe: program
        cel: 'events.exists(e, e.reason == "ContainerExited") ? "ends" : "runs"'

checks:
  - id: leases
    prediction: leases
    tolerance: 3
    diagnoses:
      - { answer: 600, message: every-second, misconception: kubelet/reports-all-the-time }
    diagnosisTolerance: 10
  - id: nodes
    points: 2
    prediction: nodes
    tolerance: 1
    diagnoses:
      - { answer: 60, message: with-each-lease, misconception: kubelet/reports-all-the-time }
    diagnosisTolerance: 3
  - id: pods
    points: 2
    prediction: pods
    diagnoses:
      - { answer: 60, message: periodic, misconception: kubelet/reports-all-the-time }
    diagnosisTolerance: 55
  - id: noticed
    prediction: noticed
    tolerance: 7
    diagnoses:
      - { answer: 40, message: before-1-32, misconception: kubelet/missed-after-one-heartbeat }
      - { answer: 10, message: one-heartbeat, misconception: kubelet/missed-after-one-heartbeat }
      - { answer: 300, message: five-minutes, misconception: kubelet/missed-after-one-heartbeat }
    diagnosisTolerance: 2
  - id: program
    prediction: program
    diagnoses:
      - { answer: ends, misconception: kubelet/containers-need-it }
      - { answer: restarts, misconception: kubelet/containers-need-it }
