apiVersion: v1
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
apiVersion: v1
kind: Service
metadata: { name: docs, namespace: shop }
spec:
  type: ExternalName
  externalName: pages.example.com
