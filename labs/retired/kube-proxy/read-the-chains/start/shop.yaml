apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  clusterIP: 10.96.0.80
  ports:
    - port: 80
      targetPort: 8080
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: shop-1
  labels:
    kubernetes.io/service-name: shop
addressType: IPv4
ports:
  - port: 8080
endpoints:
  - addresses: [10.244.1.11]
  - addresses: [10.244.1.12]
  - addresses: [10.244.1.13]
