apiVersion: v1
kind: Namespace
metadata: { name: shop }
---
apiVersion: v1
kind: Namespace
metadata: { name: ops }
---
apiVersion: v1
kind: Service
metadata: { name: redis-master, namespace: shop }
spec:
  clusterIP: 10.96.0.11
  ports: [{ port: 6379 }]
---
apiVersion: v1
kind: Service
metadata: { name: echo, namespace: shop }
spec:
  clusterIP: 10.96.0.12
  ports: [{ port: 53, protocol: UDP }]
---
apiVersion: v1
kind: Service
metadata: { name: cache, namespace: shop }
spec:
  clusterIP: None
  ports: [{ port: 11211 }]
---
apiVersion: v1
kind: Service
metadata: { name: api, namespace: ops }
spec:
  clusterIP: 10.96.0.14
  ports: [{ port: 80 }]
