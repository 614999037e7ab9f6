apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      livenessProbe: { httpGet: { path: /livez, port: 8080 }, initialDelaySeconds: 3, periodSeconds: 2 }
