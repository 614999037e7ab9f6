right:
  resolved-for-each-request:
    files:
      prices.yaml: |
        apiVersion: v1
        kind: Service
        metadata:
          name: prices
        spec:
          selector:
            app: proxy
          ports:
            - port: 80
              targetPort: 8080
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: proxy
        data:
          default.conf: |
            server {
              listen 8080;
              location / {
                resolver 10.96.0.10 valid=1s;
                set $backend prices-pods.default.svc.cluster.local;
                proxy_connect_timeout 1s;
                proxy_pass http://$backend:8080;
              }
            }
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: prices-pods}
        spec:
          selector: {app: prices}
          ports: [{port: 8080}]
          clusterIP: None
  upstream:
    edits:
      prices.yaml: |
        +    upstream pods { server prices-pods:80; }
             server {
        @@
        -        proxy_pass http://prices-pods;
        +        proxy_pass http://pods;
  full-name:
    edits:
      prices.yaml: |
        -        proxy_pass http://prices-pods;
        +        proxy_pass http://prices-pods.default.svc.cluster.local:80/;
  with-expose:
    commands:
      - kubectl expose deployment prices --name=backend --port=80 --target-port=8080
      - sed -i s/prices-pods/backend/ prices.yaml; sed -n 1,23p prices.yaml | kubectl apply -f -
      - kubectl rollout restart deployment proxy

wrong:
  proxy-unused:
    edits:
      prices.yaml: |
        -    app: proxy
        +    app: prices
    fails: spread
  headless-alone:
    commands:
      - kubectl delete service prices
      - kubectl expose deployment prices --port=80 --target-port=8080 --cluster-ip=None
    fails: spread
    message: spread/responds
  old-addresses:
    edits:
      prices.yaml: |
        -        proxy_pass http://prices-pods;
        +        proxy_pass http://prices-pods:8080;
        @@
           name: prices-pods
         spec:
        +  clusterIP: None
    fails: rollout
  calls-itself:
    edits:
      prices.yaml: |
        -        proxy_pass http://prices-pods;
        +        proxy_pass http://prices;
    fails: spread
    message: spread/responds
  unknown-service:
    edits:
      prices.yaml: |
        -        proxy_pass http://prices-pods;
        +        proxy_pass http://backend;
    fails: spread
    message: spread/responds
  session-affinity:
    edits:
      prices.yaml: |
        +  sessionAffinity: ClientIP
    fails: spread
  reuses-its-connections:
    edits:
      prices.yaml: |
        +    upstream pods { server prices-pods:80; keepalive 8; }
             server {
        @@
        -        proxy_pass http://prices-pods;
        +        proxy_http_version 1.1;
        +        proxy_set_header Connection "";
        +        proxy_pass http://pods;
    fails: spread
    message: spread/keepalive
  changes-the-application:
    move: harmful
    commands:
      - kubectl apply -f prices.yaml
      - kubectl delete pod -l app=proxy
      - kubectl set env deployment prices MODE=fast
    fails: others
    message: out-of-scope

  one-pod-after-a-rollout:
    move: half-repair
    edits:
      prices.yaml: |
        +    upstream pods { server prices-each:8080; server prices-pods backup; }
             server {
        @@
        -        proxy_pass http://prices-pods;
        +        proxy_pass http://pods;
        +        proxy_connect_timeout 100ms;
        @@
        +  sessionAffinity: ClientIP
        +---
        +apiVersion: v1
        +kind: Service
        +metadata: { name: prices-each }
        +spec: { clusterIP: None, selector: { app: prices }, ports: [{ port: 8080 }] }
    fails: spread
    message: spread/later
  publishes-the-service:
    edits:
      prices.yaml: |2
             app: proxy
        +  type: NodePort
    fails: others
    message: out-of-scope
    needsRun: true
redundant:
  others: without it, the answer would lose a check that it has earned; this one names the cause
blind:
  right:
    - says: Uses an upstream with the full name of a second Service
      from: start
      edits:
        prices.yaml: |2
             selector:
          -    app: prices
          +    app: proxy
             ports:
          @@
             default.conf: |
          +    upstream app { server backend.default.svc.cluster.local:80; }
               server {
          @@
                 location / {
          -        return 503;
          +        proxy_set_header Host $host;
          +        proxy_pass http://app;
                 }
               }
          +---
          +apiVersion: v1
          +kind: Service
          +metadata: { name: backend }
          +spec:
          +  selector: { app: prices }
          +  ports: [{ port: 80, targetPort: 8080 }]
    - says: Proxies to a fixed cluster IP on another port
      from: start
      edits:
        prices.yaml: |
          -    app: prices
          +    app: proxy
          @@
          -        return 503;
          +        proxy_pass http://10.96.0.50:8080;
          @@
          +---
          +apiVersion: v1
          +kind: Service
          +metadata: { name: backend }
          +spec:
          +  selector: { app: prices }
          +  clusterIP: 10.96.0.50
          +  ports: [{ port: 8080 }]
  wrong:
    - says: Resolves a headless Service only at startup
      from: start
      edits:
        prices.yaml: |
          -    app: prices
          +    app: proxy
          @@
          -        return 503;
          +        proxy_pass http://backend:8080;
          @@
          +---
          +apiVersion: v1
          +kind: Service
          +metadata: { name: backend }
          +spec:
          +  selector: { app: prices }
          +  clusterIP: None
          +  ports: [{ port: 8080 }]
    - says: Selects a Pod by the client's address
      from: start
      edits:
        prices.yaml: |2
             selector:
          -    app: prices
          +    app: proxy
             ports:
          @@
             default.conf: |
          +    upstream app { ip_hash; server backend:8080; }
               server {
          @@
                 location / {
          -        return 503;
          +        proxy_pass http://app;
                 }
               }
          +---
          +apiVersion: v1
          +kind: Service
          +metadata: { name: backend }
          +spec:
          +  selector: { app: prices }
          +  clusterIP: None
          +  ports: [{ port: 8080 }]
    - says: Leaves the client pointed at the Pods
      from: start
      edits:
        prices.yaml: |
          -        return 503;
          +        proxy_pass http://backend;
          @@
          +---
          +apiVersion: v1
          +kind: Service
          +metadata: { name: backend }
          +spec:
          +  selector: { app: prices }
          +  ports: [{ port: 80, targetPort: 8080 }]
