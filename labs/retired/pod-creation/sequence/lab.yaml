schema: workbook.lab/v2
seed: 231
answer: predictions
kind: ordering
views: [timeline, cluster, object]
claims: [002-10, 002-11, 002-13, 002-14, 002-15, 002-17, 002-18, 002-19, 002-20, 002-21, 002-23]
reducedCluster: true
apply: [kubectl apply -f web.yaml]
durationSeconds: 30
idle: [control-plane/garbage-collector-controller]

predictions:
  - id: order
    kind: order
    steps:
      - bound
      - started
      - pod
      - network
      - endpoint
      - deployment
      - created
      - sandbox
      - second-created
      - replica-set
      - ready
      - pull
  - id: who
    kind: classes
    items: [pull, bound, replica-set, endpoint, pod, network, ready]
    classes: [deployment-controller, replica-set-controller, scheduler, node, slice-controller]
  - id: wrong
    kind: many
    options: [sent-to-api, node-assigned, ip-last, all-then-start, scheduler-tells, runtime-runs, runtime-pulls]

runs:
  - start: opened
    steps:
      - play: apply
      - play: scenario
      - show: kubectl get pods -o wide
      - observe: order
        order:
          deployment: event.reason == "ObjectCreated" && event.kind == "Deployment"
          replica-set: &replica-set event.reason == "ObjectCreated" && event.kind == "ReplicaSet"
          pod: &pod event.reason == "ObjectCreated" && event.kind == "Pod"
          bound: &bound event.verb == "create binding"
          sandbox: &sandbox event.facts.call == "RunPodSandbox"
          network: &network event.reason == "CniCalled" && event.facts.command == "ADD"
          pull: &pull event.facts.call == "PullImage"
          created: &created event.facts.call == "CreateContainer" && event.facts.container == "web"
          started: event.facts.call == "StartContainer" && event.facts.container == "web"
          second-created: &second-created event.facts.call == "CreateContainer" && event.facts.container == "cache"
          ready: &ready event.reason == "Started" && event.facts.fieldPath.contains("{cache}")
          endpoint: &endpoint event.reason == "EndpointsWritten" && event.facts.service == "web" && event.facts.ready == 1
      - each:
          pull: *pull
          bound: *bound
          replica-set: *replica-set
          endpoint: *endpoint
          pod: *pod
          network: *network
          ready: *ready
        observe: who/<<id>>
        first: <<value>>
        cel: >-
          event.user.endsWith("deployment-controller") ? "deployment-controller" :
          event.user.endsWith("replicaset-controller") ? "replica-set-controller" :
          event.user.endsWith("kube-scheduler") ? "scheduler" :
          event.actor.contains("endpoint-slice") ? "slice-controller" : "node"
      # Each of these statements is wrong if the run contradicts it.
      - observe: wrong/scheduler-tells
        first: *sandbox
        cel: events.exists(e, e.id == event.cause && e.actor == "control-plane/kube-apiserver")
      - observe: wrong/ip-last
        first: *created
        cel: events.exists(e, e.id < event.id && e.reason == "CniCalled" && e.facts.command == "ADD")
      - observe: wrong/all-then-start
        first: *second-created
        cel: events.exists(e, e.id < event.id && e.facts.?call.orValue("") == "StartContainer")

checks:
  - id: order
    points: 4
    prediction: order
    before:
      - [deployment, replica-set]
      - [replica-set, pod]
      - [pod, bound]
      - [bound, sandbox]
      - [sandbox, network]
      - [network, pull]
      - [pull, created]
      - [created, started]
      - [started, second-created]
      - [second-created, ready]
      - [ready, endpoint]
    diagnoses:
      - { pair: [network, created], message: ip-last, misconception: pod-creation/ip-after-containers }
      - pair: [started, second-created]
        message: all-then-start
        misconception: pod-creation/all-start-together
      - { pair: [replica-set, pod], message: pod-first, misconception: pod-creation/kubectl-makes-pods }
  - id: who
    points: 3
    prediction: who
    diagnoses:
      - cell: bound
        answer: node
        message: node-binds
        misconception: pod-creation/scheduler-tells-kubelet
      - cell: network
        answer: scheduler
        message: scheduler-ip
        misconception: pod-creation/ip-after-containers
  - id: wrong
    points: 3
    prediction: wrong
    diagnoses:
      - { answer: ip-last, misconception: pod-creation/ip-after-containers }
      - { answer: all-then-start, misconception: pod-creation/all-start-together }
      - { answer: scheduler-tells, misconception: pod-creation/scheduler-tells-kubelet }
