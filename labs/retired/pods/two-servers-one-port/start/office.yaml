apiVersion: v1
kind: Pod
metadata:
  name: office
  labels: { app: office }
spec:
  containers:
    - name: shop
      image: workbook.example/web-app:1.0
      env:
        - { name: START_SECONDS, value: "0" }
        - { name: PORT, value: "8080" }
      ports:
        - { name: shop, containerPort: 8080 }
      readinessProbe:
        httpGet: { path: /ready, port: shop }
        periodSeconds: 2
    - name: admin
      image: workbook.example/web-app:1.0
      env:
        - { name: START_SECONDS, value: "1" }
        - { name: PORT, value: "8080" }
      ports:
        - { name: admin, containerPort: 8080 }
      readinessProbe:
        httpGet: { path: /ready, port: admin }
        periodSeconds: 2
