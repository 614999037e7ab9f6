right:
  - says: Adds a readiness probe, a preStop sleep and maxUnavailable 0
    files:
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 4
          strategy:
            rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
          selector:
            matchLabels: { app: web }
          template:
            metadata:
              labels: { app: web }
            spec:
              containers:
                - name: web
                  image: workbook.example/web-app:1.0
                  ports:
                    - containerPort: 8080
                  readinessProbe:
                    httpGet: { path: /ready, port: 8080 }
                    periodSeconds: 2
                  lifecycle:
                    preStop:
                      sleep: { seconds: 5 }
  - says: Surges by 100%, waits with minReadySeconds and sleeps in an exec hook
    files:
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 4
          minReadySeconds: 5
          strategy:
            rollingUpdate: { maxSurge: "100%", maxUnavailable: "0%" }
          selector:
            matchLabels: { app: web }
          template:
            metadata:
              labels: { app: web }
            spec:
              containers:
                - name: web
                  image: workbook.example/web-app:1.0
                  ports:
                    - containerPort: 8080
                  readinessProbe:
                    httpGet: { path: /ready, port: 8080 }
                    periodSeconds: 5
                  lifecycle:
                    preStop:
                      exec:
                        command: [sh, -c, "sleep 15"]
              terminationGracePeriodSeconds: 45
wrong:
  - says: Keeps the default strategy, although four endpoints must be ready at all times
    files:
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 4
          selector:
            matchLabels: { app: web }
          template:
            metadata:
              labels: { app: web }
            spec:
              containers:
                - name: web
                  image: workbook.example/web-app:1.0
                  ports:
                    - containerPort: 8080
                  readinessProbe:
                    httpGet: { path: /ready, port: 8080 }
                    periodSeconds: 2
                  lifecycle:
                    preStop:
                      sleep: { seconds: 5 }
  - says: Sleeps for only two seconds, although kube-proxy may need three and no request may be lost
    files:
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 4
          strategy:
            rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
          selector:
            matchLabels: { app: web }
          template:
            metadata:
              labels: { app: web }
            spec:
              containers:
                - name: web
                  image: workbook.example/web-app:1.0
                  ports:
                    - containerPort: 8080
                  readinessProbe:
                    httpGet: { path: /ready, port: 8080 }
                    periodSeconds: 2
                  lifecycle:
                    preStop:
                      sleep: { seconds: 2 }
  - says: Sleeps for 200 seconds, although all old Pods must be gone within three minutes
    files:
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 4
          strategy:
            rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
          selector:
            matchLabels: { app: web }
          template:
            metadata:
              labels: { app: web }
            spec:
              containers:
                - name: web
                  image: workbook.example/web-app:1.0
                  ports:
                    - containerPort: 8080
                  readinessProbe:
                    httpGet: { path: /ready, port: 8080 }
                    periodSeconds: 2
                  lifecycle:
                    preStop:
                      sleep: { seconds: 200 }
              terminationGracePeriodSeconds: 240
