apiVersion: v1
kind: Service
metadata: { name: many }
spec:
  clusterIP: None
  ports: [{ port: 80 }]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: many-1
  labels: { kubernetes.io/service-name: many }
addressType: IPv4
ports: [{ port: 80 }]
endpoints:
  - addresses: ["10.20.0.1"]
  - addresses: ["10.20.0.2"]
  - addresses: ["10.20.0.3"]
  - addresses: ["10.20.0.4"]
  - addresses: ["10.20.0.5"]
  - addresses: ["10.20.0.6"]
  - addresses: ["10.20.0.7"]
  - addresses: ["10.20.0.8"]
  - addresses: ["10.20.0.9"]
  - addresses: ["10.20.0.10"]
  - addresses: ["10.20.0.11"]
  - addresses: ["10.20.0.12"]
  - addresses: ["10.20.0.13"]
  - addresses: ["10.20.0.14"]
  - addresses: ["10.20.0.15"]
  - addresses: ["10.20.0.16"]
  - addresses: ["10.20.0.17"]
  - addresses: ["10.20.0.18"]
  - addresses: ["10.20.0.19"]
  - addresses: ["10.20.0.20"]
