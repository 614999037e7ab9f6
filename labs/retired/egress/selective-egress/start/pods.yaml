apiVersion: v1
kind: Pod
metadata:
  name: app
  labels: { app: app }
spec:
  containers:
    - name: app
      image: curlimages/curl:8.16.0
      command: [sleep, "100000"]
---
apiVersion: v1
kind: Pod
metadata:
  name: web
  labels: { app: web }
spec:
  containers:
    - name: web
      image: nginx:1.27
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector: { app: web }
  ports:
    - port: 80
