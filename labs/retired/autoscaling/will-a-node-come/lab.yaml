schema: workbook.lab/v2
seed: 273
answer: predictions
claims: [002-41, 002-42, 002-46]
cluster:
  nodes: []
  addOns: [cluster-autoscaler]
  nodeGroups:
    - { name: pool, min: 1, max: 5, size: 4, machine: { cpuMilli: 2000 } }
  autoscaler: { unneededMillis: 120000, delayAfterAddMillis: 120000 }
reducedCluster: { controllers: [deployment, replica-set, node-lifecycle, service-account] }
files: [states.txt, base.yaml, hot.yaml, waiting.yaml, huge.yaml, modest.yaml, lone.yaml, limit.yaml]
# The last command waits until the four machines have booted.
setUp: [sleep 75]

predictions:
  - id: nodes
    kind: table
    rows: [hot, waiting, huge, modest, lone, limit]
    columns:
      - { id: happens, kind: choice, options: [nothing, one-more, one-less] }
      - id: because
        kind: choice
        options: [processors-busy, pod-waits, too-large, group-is-full, much-requested, little-requested, no-owner]

runs:
  - each:
      hot: []
      waiting: []
      huge: []
      modest: []
      lone: []
      limit:
        - kubectl annotate machineset pool --overwrite cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size=4
    # The node lifecycle controller runs only until it has admitted the nodes.
    start:
      - faults: [{ kind: restart, process: control-plane/node-lifecycle-controller }]
      - sleep 20
      - faults: [{ kind: kill, process: control-plane/node-lifecycle-controller }]
    steps:
      - <<value>>
      - kubectl apply -f base.yaml -f <<id>>.yaml
      - sleep 30
      # Here the autoscaler removes a node after it has been unneeded for two minutes.
      - until: cluster["machinesets.cluster.x-k8s.io"][0].spec.replicas != 4
        limitSeconds: 180
      - show: kubectl get pods -o wide
      - show: kubectl get machineset pool
      - kubectl get events --field-selector source=cluster-autoscaler
      - observe: nodes/<<id>>/happens
        cel: >-
          cluster["machinesets.cluster.x-k8s.io"][0].spec.replicas > 4 ? "one-more" :
          cluster["machinesets.cluster.x-k8s.io"][0].spec.replicas < 4 ? "one-less" : "nothing"
      - observe: nodes/<<id>>/because
        cel: >-
          cluster["machinesets.cluster.x-k8s.io"][0].spec.replicas > 4 ? "pod-waits" :
          cluster["machinesets.cluster.x-k8s.io"][0].spec.replicas < 4 ? "little-requested" :
          stdout.contains("max node group size reached") ? "group-is-full" :
          stdout.contains("didn't trigger scale-up") ? "too-large" :
          events.exists(e, e.reason == "NodeNeeded" && e.facts.?why.orValue("") == "no-controller") ?
          "no-owner" : "much-requested"

checks:
  - id: grows
    points: 4
    prediction: nodes
    rows: [waiting, huge, limit]
    diagnoses:
      - cell: huge/happens
        answer: one-more
        message: any-machine-will-come
        misconception: autoscaling/any-machine-will-come
      - cell: limit/happens
        answer: one-more
        message: any-machine-will-come
        misconception: autoscaling/any-machine-will-come
  - id: use
    points: 4
    prediction: nodes
    rows: [hot, modest]
    diagnoses:
      - cell: hot/happens
        answer: one-more
        message: nodes-follow-use
        misconception: autoscaling/nodes-follow-use
      - cell: hot/because
        answer: processors-busy
        message: nodes-follow-use
        misconception: autoscaling/nodes-follow-use
      - cell: modest/happens
        answer: nothing
        message: busy-nodes-stay
        misconception: autoscaling/nodes-follow-use
      - cell: modest/happens
        answer: one-more
        message: busy-nodes-stay
        misconception: autoscaling/nodes-follow-use
      - cell: modest/because
        answer: processors-busy
        message: busy-nodes-stay
        misconception: autoscaling/nodes-follow-use
  - id: shrinks
    points: 2
    prediction: nodes
    rows: [lone]
    diagnoses:
      - cell: lone/happens
        answer: one-less
        message: any-pod-can-move
        misconception: autoscaling/any-pod-can-move
