covers: { cka: workloads/scheduling, ckad: environment/resources }
chapter: resources
variables:
  k: kubectl -n <<namespace>>
  room:
    - { taken: 1600, least: 700, most: 800 }
    - { taken: 2200, least: 500, most: 600 }
    - { taken: 2800, least: 300, most: 400 }
  memory: { from: 128, to: 512, step: 128 }
  pod: spec.template.spec
objects: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<other>> }
  spec:
    selector: { matchLabels: { app: <<other>> } }
    template:
      metadata: { labels: { app: <<other>> } }
      spec:
        containers: [{ name: web, image: "nginx:1.27", resources: { requests: { cpu: <<room.taken>>m } } }]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<app>> }
  spec:
    replicas: 3
    selector: { matchLabels: { app: <<app>> } }
    template:
      metadata: { labels: { app: <<app>> } }
      spec:
        initContainers: [{ name: prepare, image: "busybox:1.37", command: ["true"], resources: { requests: { cpu: 1100m } } }]
        containers: [{ name: web, image: "nginx:1.27", resources: { requests: { cpu: 1100m } } }]
setUp: [sleep 4]
mayChange: [Deployment <<namespace>>/<<app>>]
checks:
  - id: cpu
    points: 3
    conditions:
      - object: deployment/<<app>>
        phrase: cpu
        cel: >-
          (object.<<pod>>.containers + object.<<pod>>.initContainers).all(c,
          !quantity(c.resources.requests.cpu).isLessThan(quantity("<<room.least>>m")) && !quantity(c.resources.requests.cpu).isGreaterThan(quantity("<<room.most>>m")))
        observed: (object.<<pod>>.containers + object.<<pod>>.initContainers).map(c, c.resources.requests.cpu).join(", ")
      - { command: <<k>> rollout status deployment/<<app>> --watch=false, contains: successfully rolled out }
      - { object: deployment/<<app>>, field: status.readyReplicas, equals: 3 }
  - id: memory
    conditions:
      - each: { app: containers, init: initContainers }
        object: deployment/<<app>>
        field: <<pod>>.<value>.*.resources.limits.memory
        equals: <<memory>>Mi
      - object: deployment/<<app>>
        phrase: memory
        cel: >-
          (object.<<pod>>.containers + object.<<pod>>.initContainers).all(c,
          quantity(c.resources.?requests.?memory.orValue("<<memory>>Mi")).compareTo(quantity("<<memory>>Mi")) == 0)
solution: |
  kubectl describe node worker-1 | grep -A 12 -E '^Allocatable|^Non-terminated' | grep -E 'cpu|<<namespace>>'
  <<k>> scale deployment <<app>> --replicas=0
  <<k>> patch deployment <<app>> -p '
  spec:
    template:
      spec:
        initContainers:
          - name: prepare
            resources: { requests: { cpu: <<room.most>>m, memory: <<memory>>Mi }, limits: { memory: <<memory>>Mi } }
        containers:
          - name: web
            resources: { requests: { cpu: <<room.most>>m, memory: <<memory>>Mi }, limits: { memory: <<memory>>Mi } }'
  <<k>> scale deployment <<app>> --replicas=3
right:
  some-room-left: { replace: { <<room.most>>m: <<room.least>>m } }
wrong:
  tiny-requests: { replace: { <<room.most>>m: 10m }, fails: cpu }
  whole-node-divided: { replace: { <<room.most>>m: 1333m }, fails: cpu }
