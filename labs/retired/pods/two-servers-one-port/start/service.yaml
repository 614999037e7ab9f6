apiVersion: v1
kind: Service
metadata:
  name: office
spec:
  selector: { app: office }
  ports:
    - { name: shop, port: 80, targetPort: 8080 }
    - { name: admin, port: 81, targetPort: 8081 }
