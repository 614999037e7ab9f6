apiVersion: v1
kind: Pod
metadata: { name: shop, labels: { app: shop } }
spec:
  nodeName: worker-1
  containers: [{ name: web, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec:
  type: NodePort
  selector: { app: shop }
  ports: [{ port: 80, nodePort: 30080 }]
