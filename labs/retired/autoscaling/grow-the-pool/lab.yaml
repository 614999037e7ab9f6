schema: workbook.lab/v2
seed: 277
answer: commands
claims: [002-41, 002-46]
cluster:
  nodes: []
  addOns: [cluster-autoscaler]
  nodeGroups:
    - { name: pool, min: 1, max: 6, bootMillis: 20000, machine: { cpuMilli: 2000 } }
  autoscaler: { unneededMillis: 30000, delayAfterAddMillis: 30000 }
setUp:
  - kubectl annotate machineset pool cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size- cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size-
  - kubectl create deployment render --image=nginx:1.27 --replicas=0
  - kubectl set resources deployment render --requests=cpu=1500m
  - kubectl scale deployment render --replicas=3
  - sleep 35
mayChange: anything
durationSeconds: 1

predictions:
  - { id: waiting, kind: number, unit: count, answer: 2 }

checks:
  - id: waiting
    prediction: waiting
    diagnoses:
      - { answer: 0, message: none, misconception: autoscaling/any-machine-will-come }
  - id: grows
    points: 2
    conditions:
      - after: [kubectl scale deployment render --replicas=6, sleep 60]
        holds: ready.render == 4 && size(cluster.nodes) == 4
        observed: size(cluster.nodes)
  - id: shrinks
    points: 2
    conditions:
      - after: [sleep 15, kubectl scale deployment render --replicas=0, sleep 120]
        holds: cluster["machinesets.cluster.x-k8s.io"][0].spec.replicas == 1
        observed: cluster["machinesets.cluster.x-k8s.io"][0].spec.replicas
      # An unmanaged group of one machine stays at one too.
      - message: shrinks/unmanaged
        holds: >-
          size(cluster["machinesets.cluster.x-k8s.io"][0].metadata.annotations.filter(key,
          key.matches(".x-k8s.io/cluster-api-autoscaler-node-group-(min|max)-size$"))) == 2
        phrase: unmanaged
  - id: same-app
    guard: true
    conditions:
      - { object: deployment/render, field: spec.template.spec.containers.*.resources.requests.cpu, equals: 1500m }
