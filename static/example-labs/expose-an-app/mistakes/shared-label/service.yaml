apiVersion: v1
kind: Service
metadata:
  name: catalog
spec:
  selector:
    tier: backend
  ports:
    - port: 80
      targetPort: 8080
