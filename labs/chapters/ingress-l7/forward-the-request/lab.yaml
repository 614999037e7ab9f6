schema: workbook.lab/v2
version: 2
seed: 3506
answer: files
simulatedOnly: own-nodes
cluster: { workers: 1 }
reducedCluster: everyday
editable: [proxy.yaml]
setUp:
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: mirror }
    data:
      default.conf: |
        server { return 200 "path=$request_uri host=$http_host for=$http_x_forwarded_for version=$http_x_api_version\n"; }
    ---
    apiVersion: v1
    kind: Pod
    metadata: { name: web, labels: { app: web } }
    spec:
      containers: [{ name: app, image: "nginx:1.27", volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }] }]
      volumes: [{ name: config, configMap: { name: mirror } }]
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: web }
    spec: { selector: { app: web }, ports: [{ port: 80 }] }
    ---
    apiVersion: v1
    kind: Pod
    metadata: { name: api, labels: { app: api } }
    spec:
      containers: [{ name: app, image: "nginx:1.27", volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }] }]
      volumes: [{ name: config, configMap: { name: mirror } }]
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: api }
    spec: { selector: { app: api }, ports: [{ port: 80 }] }
    EOF
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: proxy
    data:
      default.conf: |
        server {
          listen 8080;
          location / {
            proxy_pass http://web;
          }
          location /api/ {
            proxy_set_header X-Api-Version 2;
            proxy_pass http://api;
          }
        }
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: proxy }
    spec:
      selector: { matchLabels: { app: proxy } }
      template:
        metadata: { labels: { app: proxy } }
        spec:
          containers:
            - name: proxy
              image: nginx:1.27
              volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }]
          volumes: [{ name: config, configMap: { name: proxy } }]
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: proxy }
    spec:
      type: NodePort
      externalTrafficPolicy: Local
      selector: { app: proxy }
      ports: [{ port: 80, targetPort: 8080, nodePort: 30080 }]
    EOF
  - sleep 45
apply: [kubectl apply -f proxy.yaml, kubectl delete pod -l app=proxy]
mayChange: [ConfigMap default/proxy, Deployment default/proxy]
durationSeconds: 60

picture:
  view: apps
  apps:
    - name: proxy
    - name: api
      parts:
        - kind: variable
          name: path
          command: "curl -s -m 2 -H 'Host: shop.example' -H 'X-Forwarded-For: forged' http://worker-1:30080/api/users | grep -o 'path=[^ ]*' | cut -d= -f2"
          wanted: /users
        - kind: variable
          name: Host
          command: "curl -s -m 2 -H 'Host: shop.example' -H 'X-Forwarded-For: forged' http://worker-1:30080/api/users | grep -o 'host=[^ ]*' | cut -d= -f2"
          wanted: shop.example
        - kind: variable
          name: X-Forwarded-For
          command: "curl -s -m 2 -H 'Host: shop.example' -H 'X-Forwarded-For: forged' http://worker-1:30080/api/users | grep -o 'for=[^ ]*' | cut -d= -f2"
          matches: ^[\d.]+$
    - name: web
      parts:
        - kind: variable
          name: Host
          command: "curl -s -m 2 -H 'Host: shop.example' -H 'X-Forwarded-For: forged' http://worker-1:30080/ | grep -o 'host=[^ ]*' | cut -d= -f2"
          wanted: shop.example
        - kind: variable
          name: X-Forwarded-For
          command: "curl -s -m 2 -H 'Host: shop.example' -H 'X-Forwarded-For: forged' http://worker-1:30080/ | grep -o 'for=[^ ]*' | cut -d= -f2"
          matches: ^[\d.]+$

checks:
  - { id: paths, points: 2, code: true }
  - { id: headers, points: 2, code: true }
  - { id: others, scope: true }
prerequisites: { headers: [paths:paths/starts] }

replies:
  harms: [headers/version]
