covers: { ckad: deployment/releases }
chapter: releases
variables:
  split:
    - { total: 4, canary: 1, stable: 3, percent: 25 }
    - { total: 5, canary: 1, stable: 4, percent: 20 }
    - { total: 5, canary: 2, stable: 3, percent: 40 }
  k: kubectl -n <<namespace>>
objects: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<app>> }
  spec:
    replicas: 2
    selector: { matchLabels: { app: <<app>>, track: stable } }
    template:
      metadata: { labels: { app: <<app>>, track: stable } }
      spec:
        containers: [{ name: web, image: "nginx:1.27" }]
  ---
  apiVersion: v1
  kind: Service
  metadata: { name: <<app>> }
  spec:
    selector: { app: <<app>>, track: stable }
    ports: [{ port: 80 }]
setUp: [sleep 3]
durationSeconds: 10
checks:
  - id: canary
    conditions:
      - { object: deployment/<<app>>-canary, field: spec.template.spec.containers.*.image, image: "nginx:1.28" }
  - id: replicas
    conditions:
      - { object: deployment/<<app>>-canary, field: status.readyReplicas, equals: <<split.canary>> }
      - { object: deployment/<<app>>, field: status.readyReplicas, equals: <<split.stable>> }
  - id: traffic
    points: 2
    conditions:
      - command: <<k>> get endpointslices -l kubernetes.io/service-name=<<app>> -o jsonpath='{..targetRef.name}'
        cel: size(stdout.split(" ")) == <<split.total>> && size(stdout.split("-canary-")) == <<split.canary>> + 1
  - id: stable
    guard: true
    conditions:
      - { object: deployment/<<app>>, field: spec.template.spec.containers.*.image, image: "nginx:1.27" }
solution: |
  <<k>> apply -f - <<'EOF'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<app>>-canary }
  spec:
    replicas: <<split.canary>>
    selector: { matchLabels: { app: <<app>>, track: canary } }
    template:
      metadata: { labels: { app: <<app>>, track: canary } }
      spec:
        containers: [{ name: web, image: "nginx:1.28" }]
  EOF
  <<k>> scale deployment <<app>> --replicas=<<split.stable>>
  <<k>> set selector service <<app>> app=<<app>>
right:
  same-labels:
    replace: { "track: canary": "track: stable, canary: 'yes'", <<k>> set selector service <<app>> app=<<app>>: "" }
wrong:
  service-unchanged: { replace: { <<k>> set selector service <<app>> app=<<app>>: "" }, fails: traffic }
  everything-updated: { append: "<<k>> set image deployment/<<app>> web=nginx:1.28", fails: stable }
