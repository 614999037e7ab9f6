apiVersion: v1
kind: Pod
metadata: { name: database-1, labels: { app: database } }
spec:
  nodeName: node-1
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      resources: { requests: { cpu: 100m } }
---
apiVersion: v1
kind: Pod
metadata: { name: database-2, labels: { app: database } }
spec:
  nodeName: node-4
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      resources: { requests: { cpu: 2500m } }
---
apiVersion: v1
kind: Pod
metadata: { name: cron, labels: { app: cron } }
spec:
  nodeName: node-3
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      resources: { requests: { cpu: 2500m } }
