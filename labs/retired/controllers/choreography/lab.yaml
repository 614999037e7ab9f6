schema: workbook.lab/v2
version: 2
seed: 192
answer: predictions
kind: ordering
views: [timeline, cluster, object]
claims: [002-18, 003-09, 003-10, 003-11, 003-12, 004-54]
cluster: { workers: 1 }
reducedCluster: true
durationSeconds: 15
faults:
  [
    {
      id: create,
      atSeconds: 1,
      steps: [{ background: "kubectl create deployment web --image=workbook.example/web-app:1.0" }],
    },
  ]

predictions:
  - id: steps
    kind: order
    steps: [container, node, available, replica-set, running, deployment, sandbox, pod]
  - id: actors
    kind: classes
    items: [deployment, replica-set, pod, node, running, available]
    classes: [kubectl, deployment-controller, replicaset-controller, scheduler, kubelet]
  - id: arrows
    kind: table
    rows: [controllers-scheduler, scheduler-kubelet, controllers-kubelet, deployment-replicaset]
    columns:
      - { id: needed, kind: choice, options: [yes, no] }
  - { id: last-step, kind: choice, options: [nothing, deployment, replica-set, pod] }

runs:
  - steps:
      - kubectl create deployment web --image=workbook.example/web-app:1.0
      - sleep 15
      - show: kubectl get deployments,replicasets,pods
      - observe: steps
        order:
          deployment: &deployment event.kind == "Deployment" && event.verb == "create"
          replica-set: &replica-set event.kind == "ReplicaSet" && event.verb == "create"
          pod: &pod event.kind == "Pod" && event.verb == "create"
          node: &node event.verb == "create binding"
          sandbox: event.facts.call == "RunPodSandbox"
          container: event.reason == "Started"
          # The last status update of each.
          running: &running >-
            event.kind == "Pod" && event.verb == "patch status" &&
            !events.exists(e, e.id > event.id && e.kind == event.kind && e.verb == event.verb)
          available: &available >-
            event.kind == "Deployment" && event.verb == "update status" &&
            !events.exists(e, e.id > event.id && e.kind == event.kind && e.verb == event.verb)
      - each:
          deployment: *deployment
          replica-set: *replica-set
          pod: *pod
          node: *node
          running: *running
          available: *available
        observe: actors/<<id>>
        first: <<value>>
        cel: >-
          event.user == "kubernetes-admin" ? "kubectl" : event.user == "system:kube-scheduler" ? "scheduler" :
          event.user.startsWith("system:node:") ? "kubelet" : event.user.find("[^:]+$")
  - each:
      controllers-scheduler:
        these: &controllers [control-plane/deployment-controller, control-plane/replica-set-controller]
        from: control-plane/kube-scheduler
      scheduler-kubelet: { these: control-plane/kube-scheduler, from: worker-1/kubelet }
      controllers-kubelet: { these: *controllers, from: worker-1/kubelet }
      deployment-replicaset: { these: control-plane/deployment-controller, from: control-plane/replica-set-controller }
    steps:
      - disconnect: { these: [<<these>>], from: [<<from>>] }
      - kubectl create deployment web --image=workbook.example/web-app:1.0
      - sleep 15
      - show: kubectl get deployments,replicasets,pods
      - { observe: arrows/<<id>>/needed, cel: ready.web != 1 }
  - steps:
      - stop: [control-plane/replica-set-controller]
      - kubectl create deployment web --image=workbook.example/web-app:1.0
      - sleep 15
      - show: kubectl get deployments,replicasets,pods
      - observe: last-step
        cel: >-
          size(cluster.pods) > 0 ? "pod" : size(cluster.replicasets) > 0 ? "replica-set" :
          size(cluster.deployments) > 0 ? "deployment" : "nothing"

checks:
  - id: steps
    points: 3
    prediction: steps
    before:
      - [deployment, replica-set]
      - [replica-set, pod]
      - [pod, node]
      - [node, sandbox]
      - [sandbox, container]
      - [container, running]
      - [running, available]
    diagnoses:
      - { pair: [replica-set, pod], message: pod-first, misconception: controllers/deployment-makes-pods }
      - pair: [node, sandbox]
        message: started-unplaced
        misconception: controllers/controller-chooses-node
  - id: actors
    points: 3
    prediction: actors
    diagnoses:
      - cell: pod
        answer: deployment-controller
        message: deployment-makes-pods
        misconception: controllers/deployment-makes-pods
      - cell: node
        answer: replicaset-controller
        message: controller-chooses-node
        misconception: controllers/controller-chooses-node
      - cell: running
        answer: replicaset-controller
        message: controller-reports
        misconception: controllers/controller-writes-status-of-pods
  - id: arrows
    points: 2
    prediction: arrows
    diagnoses:
      - { cell: "*/needed", answer: yes, message: direct, misconception: controllers/they-call-each-other }
  - id: last-step
    points: 2
    prediction: last-step
    diagnoses:
      - { answer: pod, misconception: controllers/deployment-makes-pods }
      - { answer: deployment, misconception: controllers/one-controller-does-all }
      - { answer: nothing, misconception: controllers/one-controller-does-all }
