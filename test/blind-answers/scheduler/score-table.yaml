right:
  - says: Prefers disk=ssd and tolerates the spot taint
    files:
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 1
          selector:
            matchLabels: { app: web }
          template:
            metadata:
              labels: { app: web }
            spec:
              tolerations:
                - { key: spot, operator: Exists, effect: PreferNoSchedule }
              affinity:
                nodeAffinity:
                  preferredDuringSchedulingIgnoredDuringExecution:
                    - weight: 100
                      preference:
                        matchExpressions: [{ key: disk, operator: In, values: [ssd] }]
              containers:
                - name: web
                  image: workbook.example/web-app:1.0
                  resources:
                    requests: { cpu: "1", memory: 2Gi }
  - says: Prefers disk=ssd with weight 1 and tolerates every PreferNoSchedule taint
    files:
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 1
          selector:
            matchLabels: { app: web }
          template:
            metadata:
              labels: { app: web }
            spec:
              tolerations:
                - { operator: Exists, effect: PreferNoSchedule }
              affinity:
                nodeAffinity:
                  preferredDuringSchedulingIgnoredDuringExecution:
                    - weight: 1
                      preference:
                        matchExpressions: [{ key: disk, operator: In, values: [ssd] }]
              containers:
                - name: web
                  image: workbook.example/web-app:1.0
                  resources:
                    requests: { cpu: "1", memory: 2Gi }
wrong:
  - says: Only tolerates the spot taint, so the Pod leaves the SSD node when other nodes are emptier
    files:
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 1
          selector:
            matchLabels: { app: web }
          template:
            metadata:
              labels: { app: web }
            spec:
              tolerations:
                - { key: spot, operator: Exists, effect: PreferNoSchedule }
              containers:
                - name: web
                  image: workbook.example/web-app:1.0
                  resources:
                    requests: { cpu: "1", memory: 2Gi }
  - says: Prefers node-c by name instead of the node labeled disk=ssd
    files:
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 1
          selector:
            matchLabels: { app: web }
          template:
            metadata:
              labels: { app: web }
            spec:
              tolerations:
                - { key: spot, operator: Exists, effect: PreferNoSchedule }
              affinity:
                nodeAffinity:
                  preferredDuringSchedulingIgnoredDuringExecution:
                    - weight: 100
                      preference:
                        matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-c] }]
              containers:
                - name: web
                  image: workbook.example/web-app:1.0
                  resources:
                    requests: { cpu: "1", memory: 2Gi }
  - says: Tolerates every taint, so the Pod stays on the SSD node when it is cordoned
    files:
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 1
          selector:
            matchLabels: { app: web }
          template:
            metadata:
              labels: { app: web }
            spec:
              tolerations:
                - { operator: Exists }
              affinity:
                nodeAffinity:
                  preferredDuringSchedulingIgnoredDuringExecution:
                    - weight: 100
                      preference:
                        matchExpressions: [{ key: disk, operator: In, values: [ssd] }]
              containers:
                - name: web
                  image: workbook.example/web-app:1.0
                  resources:
                    requests: { cpu: "1", memory: 2Gi }
