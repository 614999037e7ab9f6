apiVersion: v1
kind: Pod
metadata:
  name: shop-pod
  labels: { app: shop-pod }
spec:
  nodeName: worker-1
  containers:
    - { name: web, image: "nginx:1.27" }
    - { name: side, image: "curlimages/curl:8.16.0", command: [sleep, "100000"] }
---
apiVersion: v1
kind: Pod
metadata:
  name: cafe
  labels: { app: cafe }
spec:
  nodeName: worker-1
  containers:
    - { name: web, image: "nginx:1.27" }
    - { name: side, image: "curlimages/curl:8.16.0", command: [sleep, "100000"] }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bakery
spec:
  selector: { matchLabels: { app: bakery } }
  template:
    metadata: { labels: { app: bakery } }
    spec:
      containers:
        - { name: web, image: "nginx:1.27" }
