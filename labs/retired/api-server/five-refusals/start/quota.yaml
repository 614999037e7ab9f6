apiVersion: v1
kind: ResourceQuota
metadata: { name: none, namespace: full }
spec: { hard: { pods: "0" } }
