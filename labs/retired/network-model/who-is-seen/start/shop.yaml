apiVersion: v1
kind: Pod
metadata:
  name: shop
  labels: { app: shop }
spec:
  nodeName: worker-1
  containers:
    - { name: web, image: "nginx:1.27" }
    - { name: side, image: "curlimages/curl:8.16.0", command: [sleep, "100000"] }
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  type: LoadBalancer
  clusterIP: 10.96.0.50
  selector: { app: shop }
  ports:
    - { port: 80, nodePort: 30080 }
---
apiVersion: v1
kind: Pod
metadata:
  name: guest
  labels: { app: guest }
spec:
  nodeName: worker-2
  containers:
    - { name: web, image: "nginx:1.27" }
