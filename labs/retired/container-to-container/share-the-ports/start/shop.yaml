apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 1
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
        - name: app
          image: hashicorp/http-echo:1.0
          args: ["-text=welcome", "-listen=:8080"]
        - name: metrics
          image: hashicorp/http-echo:1.0
          args: ["-text=orders 7", "-listen=:8080"]
        - name: warmer
          image: busybox:1.37
          command: ["sh", "-c", "while true; do wget -qO- -T 2 $URL; sleep 20; done"]
          env:
            - name: URL
              value: http://app:8080
