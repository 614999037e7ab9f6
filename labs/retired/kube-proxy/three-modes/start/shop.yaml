apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  type: NodePort
  clusterIP: 10.96.0.80
  selector:
    app: shop
  ports:
    - port: 80
      targetPort: 9376
      nodePort: 30080
