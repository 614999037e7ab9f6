apiVersion: apps/v1
kind: Deployment
metadata:
  name: new
spec:
  replicas: 2
  selector:
    matchLabels: { set: new }
  template:
    metadata:
      labels: { app: shop, set: new }
    spec:
      containers:
        - name: shop
          image: workbook.example/web-app:1.0
          env:
            - { name: HTTP_PATHS, value: "/=404" }
