schema: workbook.lab/v2
version: 3
seed: 403
answer: commands
cluster: { loadBalancers: [203.0.113.10, 203.0.113.11, 203.0.113.12] }
setUp:
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: storefront
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: storefront
      template:
        metadata:
          labels:
            app: storefront
            tier: backend
        spec:
          containers:
            - name: app
              image: gcr.io/google-samples/hello-app:1.0
              ports:
                - name: http
                  containerPort: 8080
    EOF
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: preview
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: preview
      template:
        metadata:
          labels:
            app: preview
            tier: backend
        spec:
          containers:
            - name: app
              image: gcr.io/google-samples/hello-app:1.0
              ports:
                - name: http
                  containerPort: 8080
    EOF
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: admin
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: admin
      template:
        metadata:
          labels:
            app: admin
            tier: backend
        spec:
          containers:
            - name: app
              image: gcr.io/google-samples/hello-app:1.0
              ports:
                - name: http
                  containerPort: 8080
    EOF
  - sleep 45
durationSeconds: 60

picture:
  view: apps
  apps:
    - name: storefront
      parts:
        - kind: server
          name: Service
          command: kubectl get service storefront -o jsonpath='{.spec.type}'
          matches: ^LoadBalancer$
        - kind: page
          command: curl -s -m 2 http://$(kubectl get service storefront -o jsonpath='{.status.loadBalancer.ingress[0].ip}:80')
          matches: ^Hello, world!
    - name: preview
      parts:
        - kind: server
          name: Service
          command: kubectl get service preview -o jsonpath='{.spec.type}'
          matches: ^NodePort$
        - kind: page
          command: curl -s -m 2 http://$(kubectl get service preview -o jsonpath='worker-1:{.spec.ports[0].nodePort}')
          matches: ^Hello, world!
checks:
  - id: storefront
    points: 2
    conditions:
      - { message: storefront/type, object: service/storefront, field: spec.type, equals: LoadBalancer }
      - { message: storefront/pods, endpoints: { service: storefront, pods: 2 } }
      - message: storefront/rollout
        after: [kubectl rollout restart deployment/storefront, sleep 40]
        endpoints: { service: storefront, pods: 2 }
      - { message: storefront/pods, object: service/storefront, field: spec.selector.app, equals: storefront }
      - message: storefront/responds
        command: curl -sS -m 2 http://$(kubectl get service storefront -o jsonpath='{.status.loadBalancer.ingress[0].ip}:80')
        matches: ^Hello, world!
  - id: preview
    points: 2
    conditions:
      - { message: preview/type, object: service/preview, field: spec.type, equals: NodePort }
      - { message: preview/pods, endpoints: { service: preview, pods: 2 } }
      - message: preview/rollout
        after: [kubectl rollout restart deployment/preview, sleep 40]
        endpoints: { service: preview, pods: 2 }
      - { message: preview/pods, object: service/preview, field: spec.selector.app, equals: preview }
      - message: preview/responds
        command: curl -sS -m 2 http://$(kubectl get service preview -o jsonpath='worker-1:{.spec.ports[0].nodePort}')
        matches: ^Hello, world!
      # With Local, a node without a preview Pod drops the connection.
      - { message: preview/every-node, object: service/preview, field: spec.externalTrafficPolicy, equals: Cluster }
      - { message: preview/load-balancer, unexposed: preview, serviceType: LoadBalancer }
  - id: private
    guard: true
    critical: true
    conditions:
      - unexposed: admin
  - { id: others, scope: true, critical: true }
