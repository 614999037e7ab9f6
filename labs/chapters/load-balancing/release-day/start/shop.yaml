# checkout calls http://shop
apiVersion: v1
kind: Service
metadata: { name: shop }
spec:
  selector: { app: shop }
  ports: [{ port: 80, targetPort: 8080 }]
---
# nginx calls http://pods:8080
apiVersion: v1
kind: Service
metadata: { name: pods }
spec:
  clusterIP: None
  selector: { app: shop }
  ports: [{ port: 8080, targetPort: 8080 }]
