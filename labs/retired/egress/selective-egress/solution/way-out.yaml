# Allow the Pod app to reach only cluster DNS and the partner on port 443.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: way-out
spec:
  podSelector:
    matchLabels: { app: app }
  policyTypes: [Egress]
  egress:
    - to:
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: kube-system }
      ports:
        - { port: 53, protocol: UDP }
        - { port: 53, protocol: TCP }
    - to:
        - ipBlock: { cidr: 203.0.113.0/28 }
      ports:
        - port: 443
