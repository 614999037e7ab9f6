apiVersion: v1
kind: ResourceQuota
metadata: { name: two-pods }
spec: { hard: { pods: "2" } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: nobody-in }
spec:
  podSelector: { matchLabels: { app: vault } }
