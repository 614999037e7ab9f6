right:
  - says: Allows the partner on port 443 and the DNS Pods on port 53
    files:
      way-out.yaml: |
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
                - ipBlock: { cidr: 203.0.113.0/28 }
              ports: [{ port: 443, protocol: TCP }]
            - to:
                - namespaceSelector:
                    matchLabels: { kubernetes.io/metadata.name: kube-system }
                  podSelector:
                    matchLabels: { k8s-app: kube-dns }
              ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
  - says: Uses two halves of the range, match expressions and the default protocol
    files:
      way-out.yaml: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata:
          name: way-out
        spec:
          podSelector:
            matchExpressions: [{ key: app, operator: In, values: [app] }]
          policyTypes: [Egress]
          egress:
            - to:
                - ipBlock: { cidr: 203.0.113.0/29 }
                - ipBlock: { cidr: 203.0.113.8/29 }
              ports: [{ port: 443 }]
            - to:
                - namespaceSelector:
                    matchLabels: { kubernetes.io/metadata.name: kube-system }
                  podSelector:
                    matchExpressions: [{ key: k8s-app, operator: In, values: [kube-dns] }]
              ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
wrong:
  - says: Allows 203.0.113.0/27, which includes servers of others
    files:
      way-out.yaml: |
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
                - ipBlock: { cidr: 203.0.113.0/27 }
              ports: [{ port: 443, protocol: TCP }]
            - to:
                - namespaceSelector:
                    matchLabels: { kubernetes.io/metadata.name: kube-system }
                  podSelector:
                    matchLabels: { k8s-app: kube-dns }
              ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
  - says: Allows port 53 to every destination, although only cluster DNS may be reached
    files:
      way-out.yaml: |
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
                - ipBlock: { cidr: 203.0.113.0/28 }
              ports: [{ port: 443, protocol: TCP }]
            - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
  - says: Allows ports 443 to 444 of the partner instead of only 443
    files:
      way-out.yaml: |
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
                - ipBlock: { cidr: 203.0.113.0/28 }
              ports: [{ port: 443, endPort: 444, protocol: TCP }]
            - to:
                - namespaceSelector:
                    matchLabels: { kubernetes.io/metadata.name: kube-system }
                  podSelector:
                    matchLabels: { k8s-app: kube-dns }
              ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
