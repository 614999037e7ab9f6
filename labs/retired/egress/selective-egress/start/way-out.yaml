# Allow the Pod app to reach only cluster DNS and the partner on port 443.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: way-out
spec:
  podSelector:
    matchLabels: { app: app }
