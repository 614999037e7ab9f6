# web and db share three endpoints. mail has none.
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: { name: web-1, namespace: shop, labels: { kubernetes.io/service-name: web } }
addressType: IPv4
ports: [{ name: http, port: 8080 }]
endpoints:
  - { addresses: [10.244.9.1], conditions: { ready: true } }
  - { addresses: [10.244.9.2], conditions: { ready: true } }
  - { addresses: [10.244.9.3], conditions: { ready: false } }
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: { name: db-1, namespace: shop, labels: { kubernetes.io/service-name: db } }
addressType: IPv4
ports: [{ name: sql, port: 5432 }]
endpoints:
  - { addresses: [10.244.9.1], hostname: db-0, conditions: { ready: true } }
  - { addresses: [10.244.9.2], hostname: db-1, conditions: { ready: true } }
  - { addresses: [10.244.9.3], hostname: db-2, conditions: { ready: false } }
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: { name: lazy-1, namespace: shop, labels: { kubernetes.io/service-name: lazy } }
addressType: IPv4
ports: [{ name: http, port: 80 }]
endpoints:
  - { addresses: [10.244.9.4], conditions: { ready: false } }
