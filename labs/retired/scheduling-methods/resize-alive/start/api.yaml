apiVersion: v1
kind: Pod
metadata: { name: api, labels: { app: api } }
spec:
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      resources: { requests: { cpu: 500m } }
