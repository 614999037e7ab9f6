apiVersion: v1
kind: Service
metadata:
  name: first
spec:
  clusterIP: 10.96.0.51
  ports:
    - port: 80
      targetPort: 8080
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: first-1
  labels:
    kubernetes.io/service-name: first
addressType: IPv4
ports:
  - port: 8080
endpoints:
  - addresses: [10.244.1.11]
  - addresses: [10.244.1.12]
  - addresses: [10.244.1.13]
  - addresses: [10.244.1.14]
  - addresses: [10.244.1.15]
  - addresses: [10.244.1.16]
  - addresses: [10.244.1.17]
  - addresses: [10.244.1.18]
  - addresses: [10.244.1.19]
  - addresses: [10.244.1.20]
