apiVersion: v1
kind: Pod
metadata: { name: shop-1a, labels: { app: shop } }
spec:
  nodeName: worker-1
  containers: [{ name: web, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Pod
metadata: { name: shop-1b, labels: { app: shop } }
spec:
  nodeName: worker-1
  containers: [{ name: web, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Pod
metadata: { name: shop-1c, labels: { app: shop } }
spec:
  nodeName: worker-1
  containers: [{ name: web, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Pod
metadata: { name: shop-2a, labels: { app: shop } }
spec:
  nodeName: worker-2
  containers: [{ name: web, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec:
  type: LoadBalancer
  selector: { app: shop }
  ports: [{ port: 80, nodePort: 30080 }]
