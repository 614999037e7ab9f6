apiVersion: v1
kind: Service
metadata:
  name: db
spec:
  type: ExternalName
  externalName: 192.0.2.10
# An EndpointSlice for a Service named example:
# ---
# apiVersion: discovery.k8s.io/v1
# kind: EndpointSlice
# metadata:
#   name: example-outside
#   labels: { kubernetes.io/service-name: example }
# addressType: IPv4
# ports: [{ port: 1234 }]
# endpoints: [{ addresses: [198.51.100.1] }]
