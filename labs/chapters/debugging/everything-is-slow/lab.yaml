schema: workbook.lab/v2
seed: 474
answer: commands
cluster:
  nodes:
    - { name: worker-1, images: all }
  addOns: [metrics-server]
setUp:
  - docker login registry.workbook.example -u learner -p secret
  - |-
    docker build -q --push -t registry.workbook.example/public/thumbnails:1.4 - <<'EOF'
    FROM vish/stress
    CMD ["-cpus", "3.7"]
    EOF
  - |-
    docker build -q --push -t registry.workbook.example/public/cache:7.0 - <<'EOF'
    FROM workbook.example/web-app:1.0
    ENV MEMORY_MB=2100
    EOF
  - docker rmi registry.workbook.example/public/thumbnails:1.4 registry.workbook.example/public/cache:7.0
  - docker logout registry.workbook.example
  - kubectl create namespace shop
  - kubectl create namespace analytics
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: portal
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: portal
      template:
        metadata:
          labels:
            app: portal
        spec:
          containers:
            - name: portal
              image: workbook.example/web-app:1.0
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: cruncher
      namespace: analytics
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: cruncher
      template:
        metadata:
          labels:
            app: cruncher
        spec:
          containers:
            - name: cruncher
              image: workbook.example/web-app:1.0
              resources: { requests: { cpu: 2 } }
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: cache
      namespace: shop
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: cache
      template:
        metadata:
          labels:
            app: cache
        spec:
          containers:
            - name: cache
              image: registry.workbook.example/public/cache:7.0
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: catalog
      namespace: shop
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: catalog
      template:
        metadata:
          labels:
            app: catalog
        spec:
          containers:
            - name: catalog
              image: workbook.example/web-app:1.0
            - name: thumbnails
              image: registry.workbook.example/public/thumbnails:1.4
    EOF
  - sleep 35
mayChange:
  - Deployment default/*
  - Deployment shop/*
  - Deployment analytics/*
durationSeconds: 40
checks:
  - id: calm
    points: 2
    conditions:
      - command: kubectl top nodes --no-headers
        matches: "^worker-1 +\\d{1,3}m "
  - id: capped
    points: 2
    conditions:
      - command: kubectl top pods -n shop --containers --no-headers
        matches: thumbnails +(49\d|500)m
  - id: innocent
    guard: true
    conditions:
      - namespace: "*"
        holds: cluster.pods.all(p, p.spec.containers.all(c, c.name == "thumbnails" || !c.resources.?limits.?cpu.hasValue()))
  - { id: others, scope: true }

diagnoses:
  - {
      message: capped/stopped,
      checks: [capped],
      object: deployment/catalog,
      namespace: shop,
      cel: object.spec.replicas == 0,
    }
  - message: capped/removed
    checks: [capped]
    namespace: shop
    holds: '!cluster.deployments.exists(d, d.spec.template.spec.containers.exists(c, c.name == "thumbnails"))'

replies:
  harms: [capped/stopped, capped/removed]
