right:
  - says: Adds a startup probe and shortens the liveness period
    files:
      app.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: app
        spec:
          replicas: 1
          selector:
            matchLabels: { app: app }
          template:
            metadata:
              labels: { app: app }
            spec:
              terminationGracePeriodSeconds: 5
              containers:
                - name: app
                  image: workbook.example/slow-starter:1.0
                  ports:
                    - containerPort: 8080
                  startupProbe:
                    httpGet: { path: /healthz, port: 8080 }
                    periodSeconds: 5
                    failureThreshold: 50
                  livenessProbe:
                    httpGet: { path: /healthz, port: 8080 }
                    periodSeconds: 5
                    failureThreshold: 3
  - says: Uses a delayed TCP startup probe, a readiness probe and a liveness probe with two failures
    files:
      app.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: app
        spec:
          replicas: 1
          selector:
            matchLabels: { app: app }
          template:
            metadata:
              labels: { app: app }
            spec:
              terminationGracePeriodSeconds: 5
              containers:
                - name: app
                  image: workbook.example/slow-starter:1.0
                  ports:
                    - containerPort: 8080
                  startupProbe:
                    tcpSocket: { port: 8080 }
                    initialDelaySeconds: 30
                    periodSeconds: 2
                    failureThreshold: 150
                  livenessProbe:
                    httpGet: { path: /healthz, port: 8080 }
                    periodSeconds: 8
                    timeoutSeconds: 2
                    failureThreshold: 2
                  readinessProbe:
                    httpGet: { path: /healthz, port: 8080 }
                    periodSeconds: 3
wrong:
  - says: Allows only 195 seconds for the start, although it may take 200
    files:
      app.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: app
        spec:
          replicas: 1
          selector:
            matchLabels: { app: app }
          template:
            metadata:
              labels: { app: app }
            spec:
              terminationGracePeriodSeconds: 5
              containers:
                - name: app
                  image: workbook.example/slow-starter:1.0
                  ports:
                    - containerPort: 8080
                  startupProbe:
                    httpGet: { path: /healthz, port: 8080 }
                    periodSeconds: 5
                    failureThreshold: 39
                  livenessProbe:
                    httpGet: { path: /healthz, port: 8080 }
                    periodSeconds: 5
                    failureThreshold: 3
  - says: Needs up to 31 seconds to replace a hung container, although the limit is 30
    files:
      app.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: app
        spec:
          replicas: 1
          selector:
            matchLabels: { app: app }
          template:
            metadata:
              labels: { app: app }
            spec:
              terminationGracePeriodSeconds: 5
              containers:
                - name: app
                  image: workbook.example/slow-starter:1.0
                  ports:
                    - containerPort: 8080
                  startupProbe:
                    httpGet: { path: /healthz, port: 8080 }
                    periodSeconds: 5
                    failureThreshold: 50
                  livenessProbe:
                    httpGet: { path: /healthz, port: 8080 }
                    periodSeconds: 5
                    failureThreshold: 5
  - says: Probes the start every 40 seconds, although the Pod must be ready within 30 seconds of listening
    files:
      app.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: app
        spec:
          replicas: 1
          selector:
            matchLabels: { app: app }
          template:
            metadata:
              labels: { app: app }
            spec:
              terminationGracePeriodSeconds: 5
              containers:
                - name: app
                  image: workbook.example/slow-starter:1.0
                  ports:
                    - containerPort: 8080
                  startupProbe:
                    httpGet: { path: /healthz, port: 8080 }
                    periodSeconds: 40
                    failureThreshold: 8
                  livenessProbe:
                    httpGet: { path: /healthz, port: 8080 }
                    periodSeconds: 5
                    failureThreshold: 3
