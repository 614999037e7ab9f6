apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  clusterIP: 10.96.12.34
  selector:
    app: web
  ports:
    - port: 80
      targetPort: 8080
