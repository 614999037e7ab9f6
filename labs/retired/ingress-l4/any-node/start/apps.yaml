apiVersion: v1
kind: Pod
metadata: { name: wiki, labels: { app: wiki } }
spec:
  nodeName: worker-1
  containers: [{ name: web, image: "hashicorp/http-echo:1.0", args: ["-text=wiki"] }]
---
apiVersion: v1
kind: Service
metadata: { name: wiki }
spec:
  type: NodePort
  selector: { app: wiki }
  ports: [{ port: 80, targetPort: 5678, nodePort: 30080 }]
---
apiVersion: v1
kind: Pod
metadata: { name: shop, labels: { app: shop } }
spec:
  nodeName: worker-1
  containers: [{ name: web, image: "hashicorp/http-echo:1.0", args: ["-text=shop"] }]
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec:
  selector: { app: shop }
  ports: [{ port: 80, targetPort: 5678 }]
