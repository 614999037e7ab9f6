version: 2
codeVersion: 2
covers: { ckad: deployment/releases }
chapter: releases
variables:
  k: kubectl -n <<namespace>>
  colors:
    - { old: blue, new: green }
    - { old: green, new: blue }
  replicas: [2, 3]
  key: [slot, color, release]
objects: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<app>>-<<colors.old>> }
  spec:
    replicas: <<replicas>>
    selector: { matchLabels: { app: <<app>>, <<key>>: <<colors.old>> } }
    template:
      metadata: { labels: { app: <<app>>, <<key>>: <<colors.old>> } }
      spec:
        containers: [{ name: web, image: "nginx:1.27" }]
  ---
  apiVersion: v1
  kind: Service
  metadata: { name: <<app>> }
  spec:
    selector: { app: <<app>> }
    ports: [{ port: 80 }]
setUp: [sleep 3]
mayChange: [Service <<namespace>>/<<app>>]
durationSeconds: 10
checks:
  - id: deployed
    points: 2
    conditions:
      - { object: deployment/<<app>>-<<colors.new>>, field: spec.template.spec.containers.*.image, image: "nginx:1.28" }
      - { object: deployment/<<app>>-<<colors.new>>, field: status.readyReplicas, equals: <<replicas>> }
  - id: switched
    points: 2
    conditions:
      - command: <<k>> get endpointslices -l kubernetes.io/service-name=<<app>> -o jsonpath='{..targetRef.name}'
        matches: ^(<<app>>-<<colors.new>>-\S+ ?){<<replicas>>}$
      - command: ssh worker-1 curl -sS -m 2 $(<<k>> get service <<app>> -o jsonpath='{.spec.clusterIP}')
        contains: Welcome to nginx
  - id: previous
    conditions:
      - command: <<k>> get endpointslices -l kubernetes.io/service-name=<<app>>-previous -o jsonpath='{..targetRef.name}'
        matches: ^(<<app>>-<<colors.old>>-\S+ ?){<<replicas>>}$
      - command: ssh worker-1 curl -sS -m 2 $(<<k>> get service <<app>>-previous -o jsonpath='{.spec.clusterIP}')
        contains: Welcome to nginx
solution: |
  <<k>> set selector service <<app>> app=<<app>>,<<key>>=<<colors.old>>
  <<k>> get deployment <<app>>-<<colors.old>> -o yaml | sed 's/<<colors.old>>/<<colors.new>>/g; s/nginx:1.27/nginx:1.28/' | <<k>> create -f -
  <<k>> rollout status deployment/<<app>>-<<colors.new>>
  <<k>> set selector service <<app>> app=<<app>>,<<key>>=<<colors.new>>
  <<k>> expose deployment <<app>>-<<colors.old>> --name=<<app>>-previous --port=80
right:
  own-labels:
    script: |
      <<k>> create deployment <<app>>-<<colors.new>> --image=nginx:1.28 --replicas=<<replicas>>
      <<k>> set selector service <<app>> app=<<app>>-<<colors.new>>
      <<k>> expose deployment <<app>>-<<colors.old>> --name=<<app>>-previous --port=80
  named-port:
    append: |
      <<k>> patch deployment <<app>>-<<colors.new>> -p 'spec: { template: { spec: { containers: [{ name: web, ports: [{ name: http, containerPort: 80 }] }] } } }'
      <<k>> patch service <<app>> -p 'spec: { ports: [{ port: 80, targetPort: http }] }'
wrong:
  other-port:
    append: "<<k>> patch service <<app>> -p 'spec: { ports: [{ port: 80, targetPort: 81 }] }'"
    fails: switched
  both-selected: { append: <<k>> set selector service <<app>> app=<<app>>, fails: switched }
  old-one-deleted: { append: <<k>> delete deployment <<app>>-<<colors.old>>, fails: previous }
