right:
  - says: Selects db and admits app on port 5432
    files:
      policy.yaml: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata:
          name: db
        spec:
          podSelector:
            matchLabels: { app: db }
          policyTypes: [Ingress]
          ingress:
            - from:
                - podSelector: { matchLabels: { app: app } }
              ports: [{ port: 5432, protocol: TCP }]
  - says: Uses match expressions and names the namespace
    files:
      policy.yaml: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata:
          name: db
        spec:
          podSelector:
            matchExpressions: [{ key: app, operator: In, values: [db] }]
          ingress:
            - from:
                - podSelector: { matchLabels: { app: app } }
                  namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: default } }
              ports: [{ port: 5432, protocol: TCP }]
wrong:
  - says: Admits every Pod except stranger, although only app may reach db
    files:
      policy.yaml: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata:
          name: db
        spec:
          podSelector:
            matchLabels: { app: db }
          policyTypes: [Ingress]
          ingress:
            - from:
                - podSelector: { matchExpressions: [{ key: app, operator: NotIn, values: [stranger] }] }
              ports: [{ port: 5432, protocol: TCP }]
  - says: Admits ports 5432 to 6000 instead of only 5432
    files:
      policy.yaml: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata:
          name: db
        spec:
          podSelector:
            matchLabels: { app: db }
          policyTypes: [Ingress]
          ingress:
            - from:
                - podSelector: { matchLabels: { app: app } }
              ports: [{ port: 5432, endPort: 6000, protocol: TCP }]
  - says: Admits Pods labeled app from every namespace, although only app may reach db
    files:
      policy.yaml: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata:
          name: db
        spec:
          podSelector:
            matchLabels: { app: db }
          policyTypes: [Ingress]
          ingress:
            - from:
                - podSelector: { matchLabels: { app: app } }
                  namespaceSelector: {}
              ports: [{ port: 5432, protocol: TCP }]
