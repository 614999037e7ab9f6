apiVersion: v1
kind: Pod
metadata:
  name: web
  labels: { app: web }
spec:
  containers:
    - name: web
      image: workbook.example/web-app:1.0
      env:
        - name: DRAIN_SECONDS
          value: "3"
      lifecycle:
        preStop:
          sleep: { seconds: 5 }
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector: { app: web }
  ports:
    - port: 8080
