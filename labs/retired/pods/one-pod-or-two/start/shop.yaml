apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 1
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
    spec:
      containers:
        - name: web
          image: workbook.example/web-app:1.0
        - name: database
          image: workbook.example/web-app:1.0
          env:
            - { name: PORT, value: "5432" }
          readinessProbe:
            httpGet: { path: /ready, port: 5432 }
            periodSeconds: 2
            failureThreshold: 1
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector: { app: shop }
  ports:
    - port: 8080
