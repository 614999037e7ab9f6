apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  type: NodePort
  clusterIP: 10.96.0.50
  selector: { app: shop-pod }
  ports:
    - { name: http, port: 80, nodePort: 30080 }
---
apiVersion: v1
kind: Service
metadata:
  name: far
  namespace: kube-public
spec:
  ports:
    - { port: 80 }
