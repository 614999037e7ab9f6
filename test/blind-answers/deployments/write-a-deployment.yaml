right:
  - says: Describes four replicas with both labels in the template
    files:
      api.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: api
        spec:
          replicas: 4
          selector:
            matchLabels:
              app: api
          template:
            metadata:
              labels:
                app: api
                tier: backend
            spec:
              containers:
                - name: app
                  image: gcr.io/google-samples/hello-app:1.0
  - says: Selects with matchExpressions and adds a label, a port and a readiness probe
    files:
      api.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: api
        spec:
          replicas: 4
          selector:
            matchExpressions:
              - { key: app, operator: In, values: [api] }
              - { key: tier, operator: Exists }
          template:
            metadata:
              labels:
                app: api
                tier: backend
                version: v1
            spec:
              containers:
                - name: hello
                  image: gcr.io/google-samples/hello-app:1.0
                  ports: [{ containerPort: 8080 }]
                  readinessProbe:
                    httpGet: { path: /, port: 8080 }
wrong:
  - says: Puts tier=backend on the Deployment only, although each Pod must have it
    files:
      api.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: api
          labels: { app: api, tier: backend }
        spec:
          replicas: 4
          selector:
            matchLabels:
              app: api
          template:
            metadata:
              labels:
                app: api
            spec:
              containers:
                - name: app
                  image: gcr.io/google-samples/hello-app:1.0
  - says: Runs version 2.0, although the task asks for 1.0
    files:
      api.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: api
        spec:
          replicas: 4
          selector:
            matchLabels:
              app: api
          template:
            metadata:
              labels:
                app: api
                tier: backend
            spec:
              containers:
                - name: app
                  image: gcr.io/google-samples/hello-app:2.0
  - says: Keeps three replicas and adds a bare Pod, although the Deployment must keep four
    files:
      api.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: api
        spec:
          replicas: 3
          selector:
            matchLabels:
              app: api
          template:
            metadata:
              labels:
                app: api
                tier: backend
            spec:
              containers:
                - name: app
                  image: gcr.io/google-samples/hello-app:1.0
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: api-extra
          labels: { app: api, tier: backend }
        spec:
          containers:
            - name: app
              image: gcr.io/google-samples/hello-app:1.0
