apiVersion: v1
kind: Service
metadata:
  name: pay
  annotations:
    external-dns.alpha.kubernetes.io/hostname: pay.example
spec:
  type: LoadBalancer
  selector: { app: pay }
  ports: [{ port: 80, targetPort: 9376 }]
---
apiVersion: v1
kind: Service
metadata:
  name: play
  annotations:
    external-dns.alpha.kubernetes.io/hostname: play.example
spec:
  type: NodePort
  selector: { app: play }
  ports: [{ port: 80, targetPort: 9376, nodePort: 30080 }]
---
apiVersion: v1
kind: Service
metadata:
  name: shop
  annotations:
    external-dns.alpha.kubernetes.io/hostname: shop.example
spec:
  type: LoadBalancer
  selector: { app: shop }
  ports: [{ port: 80, targetPort: 9376 }]
