right:
  - says: Uses /livez for liveness and /ready for readiness
    files:
      api.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: api
        spec:
          replicas: 4
          selector:
            matchLabels: { app: api }
          template:
            metadata:
              labels: { app: api }
            spec:
              terminationGracePeriodSeconds: 5
              containers:
                - name: api
                  image: workbook.example/api-with-database:1.0
                  ports:
                    - containerPort: 8080
                  livenessProbe:
                    httpGet: { path: /livez, port: 8080 }
                    periodSeconds: 5
                    failureThreshold: 2
                  readinessProbe:
                    httpGet: { path: /ready, port: 8080 }
                    periodSeconds: 5
                    failureThreshold: 2
  - says: Adds a startup probe, checks liveness slowly and uses /healthz for readiness
    files:
      api.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: api
        spec:
          replicas: 4
          selector:
            matchLabels: { app: api }
          template:
            metadata:
              labels: { app: api }
            spec:
              terminationGracePeriodSeconds: 5
              containers:
                - name: api
                  image: workbook.example/api-with-database:1.0
                  ports:
                    - containerPort: 8080
                  startupProbe:
                    httpGet: { path: /livez, port: 8080 }
                    periodSeconds: 2
                    failureThreshold: 60
                  livenessProbe:
                    httpGet: { path: /livez, port: 8080 }
                    periodSeconds: 15
                    timeoutSeconds: 2
                    failureThreshold: 3
                  readinessProbe:
                    httpGet: { path: /healthz, port: 8080 }
                    periodSeconds: 2
                    failureThreshold: 5
                    successThreshold: 2
wrong:
  - says: Checks liveness with tcpSocket, although a hung container must be killed
    files:
      api.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: api
        spec:
          replicas: 4
          selector:
            matchLabels: { app: api }
          template:
            metadata:
              labels: { app: api }
            spec:
              terminationGracePeriodSeconds: 5
              containers:
                - name: api
                  image: workbook.example/api-with-database:1.0
                  ports:
                    - containerPort: 8080
                  livenessProbe:
                    tcpSocket: { port: 8080 }
                    periodSeconds: 5
                  readinessProbe:
                    httpGet: { path: /ready, port: 8080 }
                    periodSeconds: 5
                    failureThreshold: 2
  - says: Requires four successes five seconds apart, although errors must stop within 10 seconds
    files:
      api.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: api
        spec:
          replicas: 4
          selector:
            matchLabels: { app: api }
          template:
            metadata:
              labels: { app: api }
            spec:
              terminationGracePeriodSeconds: 5
              containers:
                - name: api
                  image: workbook.example/api-with-database:1.0
                  ports:
                    - containerPort: 8080
                  livenessProbe:
                    httpGet: { path: /livez, port: 8080 }
                    periodSeconds: 5
                    failureThreshold: 2
                  readinessProbe:
                    httpGet: { path: /ready, port: 8080 }
                    periodSeconds: 5
                    failureThreshold: 2
                    successThreshold: 4
  - says: Needs seven failures five seconds apart, although no Pod may be ready 30 seconds into the outage
    files:
      api.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: api
        spec:
          replicas: 4
          selector:
            matchLabels: { app: api }
          template:
            metadata:
              labels: { app: api }
            spec:
              terminationGracePeriodSeconds: 5
              containers:
                - name: api
                  image: workbook.example/api-with-database:1.0
                  ports:
                    - containerPort: 8080
                  livenessProbe:
                    httpGet: { path: /livez, port: 8080 }
                    periodSeconds: 5
                    failureThreshold: 2
                  readinessProbe:
                    httpGet: { path: /ready, port: 8080 }
                    periodSeconds: 5
                    failureThreshold: 7
