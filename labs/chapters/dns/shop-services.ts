/** Services of each kind whose DNS records the quiz asks about, with their endpoints. */
export const SHOP_SERVICES: string = `apiVersion: v1
kind: Namespace
metadata: { name: shop }
---
# An ordinary Service.
apiVersion: v1
kind: Service
metadata: { name: web, namespace: shop }
spec:
  clusterIP: 10.96.20.1
  ports: [{ name: http, port: 80, targetPort: 8080 }]
---
# Its port has no name.
apiVersion: v1
kind: Service
metadata: { name: mail, namespace: shop }
spec:
  clusterIP: 10.96.20.2
  ports: [{ port: 25 }]
---
# Headless.
apiVersion: v1
kind: Service
metadata: { name: db, namespace: shop }
spec:
  clusterIP: None
  ports: [{ name: sql, port: 5432 }]
---
# Headless, with no ready endpoint.
apiVersion: v1
kind: Service
metadata: { name: lazy, namespace: shop }
spec:
  clusterIP: None
  ports: [{ name: http, port: 80 }]
---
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
`;
