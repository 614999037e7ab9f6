apiVersion: apps/v1
kind: Deployment
metadata:
  name: old
spec:
  replicas: 3
  selector:
    matchLabels: { set: old }
  template:
    metadata:
      labels: { app: shop, set: old }
    spec:
      containers:
        - name: shop
          image: workbook.example/web-app:1.0
          env:
            - { name: HTTP_PATHS, value: "/=200" }
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  clusterIP: 10.96.0.50
  selector: { app: shop }
  ports:
    - port: 8080
---
apiVersion: v1
kind: Pod
metadata:
  name: client
spec:
  containers:
    - name: client
      image: curlimages/curl:8.16.0
      command: [sleep, "100000"]
