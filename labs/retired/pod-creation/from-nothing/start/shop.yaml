apiVersion: v1
kind: Namespace
metadata: { name: shop }
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: shop, namespace: shop }
spec:
  hard: { requests.cpu: 500m, requests.memory: 256Mi, limits.cpu: "1", limits.memory: 512Mi }
---
apiVersion: v1
kind: LimitRange
metadata: { name: shop, namespace: shop }
spec:
  limits:
    - { type: Container, max: { cpu: "1", memory: 512Mi } }
---
apiVersion: v1
kind: Service
metadata: { name: api, namespace: shop }
spec:
  selector: { app: api, tier: back }
  ports:
    - { port: 80, targetPort: http }
