right:
  typed-out:
    says: the direction and the protocol written out
    edits:
      policy.yaml: |
        @@
             matchLabels: { app: db }
        +  policyTypes: [Ingress]
        @@
        -      ports: [{ port: 5432 }]
        +      ports: [{ port: 5432, protocol: TCP }]
  expression:
    says: an expression in place of a label
    edits:
      policy.yaml: |
        -    - from: [{ podSelector: { matchLabels: { app: app } } }]
        +    - from: [{ podSelector: { matchExpressions: [{ key: app, operator: In, values: [app] }] } }]
  own-namespace:
    says: the own namespace named, too
    edits:
      policy.yaml: |
        -    - from: [{ podSelector: { matchLabels: { app: app } } }]
        +    - from: [{ podSelector: { matchLabels: { app: app } }, namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: default } } }]

wrong:
  all-but-stranger:
    says: admits every Pod except stranger
    edits:
      policy.yaml: |
        -    - from: [{ podSelector: { matchLabels: { app: app } } }]
        +    - from: [{ podSelector: { matchExpressions: [{ key: app, operator: NotIn, values: [stranger] }] } }]
    fails: stranger
    message: stranger/unseen
  any-namespace:
    says: admits the label from every namespace
    edits:
      policy.yaml: |
        -    - from: [{ podSelector: { matchLabels: { app: app } } }]
        +    - from: [{ namespaceSelector: {}, podSelector: { matchLabels: { app: app } } }]
    fails: stranger
    message: stranger/unseen
  refused:
    says: the annex refuses the policy
    answers: { elsewhere: refused }
    fails: elsewhere
    message: elsewhere/refused
  closed:
    says: the policy holds in the annex
    answers: { elsewhere: closed }
    fails: elsewhere
    message: elsewhere/closed
  no-from:
    says: a rule for everybody
    edits:
      policy.yaml: |
        -    - from: [{ podSelector: { matchLabels: { app: app } } }]
        -      ports: [{ port: 5432 }]
        +    - ports: [{ port: 5432 }]
    fails: stranger
  egress:
    says: closes the way out in place of the way in
    edits:
      policy.yaml: |
        @@
             matchLabels: { app: db }
        +  policyTypes: [Egress]
    fails: stranger
  every-port:
    says: app may use every port
    edits:
      policy.yaml: |
        -      ports: [{ port: 5432 }]
    fails: metrics
  closes-all:
    says: selects every Pod
    edits:
      policy.yaml: |
        -  podSelector:
        -    matchLabels: { app: db }
        +  podSelector: {}
    fails: others
  wrong-label:
    says: a label that nobody has
    edits:
      policy.yaml: |
        -    - from: [{ podSelector: { matchLabels: { app: app } } }]
        +    - from: [{ podSelector: { matchLabels: { name: app } } }]
    fails: app
  by-address:
    says: the address that app has today
    edits:
      policy.yaml: |
        -    - from: [{ podSelector: { matchLabels: { app: app } } }]
        +    - from: [{ ipBlock: { cidr: 10.244.0.4/32 } }]
    fails: app

standard: [manifest, apply-commands]

blind:
  right:
    - says: Selects db and admits app on port 5432
      edits:
        policy.yaml: |
          +  policyTypes: [Ingress]
             ingress:
          -    - from: [{ podSelector: { matchLabels: { app: app } } }]
          -      ports: [{ port: 5432 }]
          +    - from:
          +        - podSelector: { matchLabels: { app: app } }
          +      ports: [{ port: 5432, protocol: TCP }]
    - says: Uses match expressions and names the namespace
      edits:
        policy.yaml: |
          -    matchLabels: { app: db }
          +    matchExpressions: [{ key: app, operator: In, values: [db] }]
             ingress:
          -    - from: [{ podSelector: { matchLabels: { app: app } } }]
          -      ports: [{ port: 5432 }]
          +    - from:
          +        - podSelector: { matchLabels: { app: app } }
          +          namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: default } }
          +      ports: [{ port: 5432, protocol: TCP }]
    - says: Selects db and admits app on TCP 5432
      from: start
      edits:
        policy.yaml: |
          -  podSelector: {}
          +  podSelector: { matchLabels: { app: db } }
             ingress:
          -    - {}
          +    - from:
          +        - podSelector: { matchLabels: { app: app } }
          +      ports: [{ port: 5432, protocol: TCP }]
    - says: Denies everything for db in one policy and admits app with expressions and an explicit namespace in another
      from: start
      edits:
        policy.yaml: |
          -  podSelector: {}
          +  podSelector: { matchLabels: { app: db } }
          +  policyTypes: [Ingress]
          +  ingress: []
          +---
          +apiVersion: networking.k8s.io/v1
          +kind: NetworkPolicy
          +metadata:
          +  name: app-to-db
          +spec:
          +  podSelector: { matchLabels: { app: db } }
             ingress:
          -    - {}
          +    - from:
          +        - podSelector: { matchExpressions: [{ key: app, operator: In, values: [app] }] }
          +          namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: default } }
          +      ports: [{ port: 5432, endPort: 5432 }]
  wrong:
    - says: Admits every Pod except stranger, although only app may reach db
      edits:
        policy.yaml: |
          +  policyTypes: [Ingress]
             ingress:
          -    - from: [{ podSelector: { matchLabels: { app: app } } }]
          -      ports: [{ port: 5432 }]
          +    - from:
          +        - podSelector: { matchExpressions: [{ key: app, operator: NotIn, values: [stranger] }] }
          +      ports: [{ port: 5432, protocol: TCP }]
    - says: Admits ports 5432 to 6000 instead of only 5432
      edits:
        policy.yaml: |
          +  policyTypes: [Ingress]
             ingress:
          -    - from: [{ podSelector: { matchLabels: { app: app } } }]
          -      ports: [{ port: 5432 }]
          +    - from:
          +        - podSelector: { matchLabels: { app: app } }
          +      ports: [{ port: 5432, endPort: 6000, protocol: TCP }]
    - says: Admits Pods labeled app from every namespace, although only app may reach db
      edits:
        policy.yaml: |
          +  policyTypes: [Ingress]
             ingress:
          -    - from: [{ podSelector: { matchLabels: { app: app } } }]
          -      ports: [{ port: 5432 }]
          +    - from:
          +        - podSelector: { matchLabels: { app: app } }
          +          namespaceSelector: {}
          +      ports: [{ port: 5432, protocol: TCP }]
    - says: Admits the ports 5432 to 5433, although only 5432 is allowed
      from: start
      edits:
        policy.yaml: |
          -  podSelector: {}
          +  podSelector: { matchLabels: { app: db } }
             ingress:
          -    - {}
          +    - from:
          +        - podSelector: { matchLabels: { app: app } }
          +      ports: [{ port: 5432, endPort: 5433, protocol: TCP }]
    - says: Also admits other db Pods, although only app may reach db
      from: start
      edits:
        policy.yaml: |
          -  podSelector: {}
          +  podSelector: { matchLabels: { app: db } }
             ingress:
          -    - {}
          +    - from:
          +        - podSelector: { matchExpressions: [{ key: app, operator: In, values: [app, db] }] }
          +      ports: [{ port: 5432, protocol: TCP }]
    - says: Restricts cache to Pods of its own namespace, although it must stay reachable for every Pod
      from: start
      edits:
        policy.yaml: |
          -  podSelector: {}
          +  podSelector: { matchLabels: { app: db } }
             ingress:
          -    - {}
          +    - from:
          +        - podSelector: { matchLabels: { app: app } }
          +      ports: [{ port: 5432, protocol: TCP }]
          +---
          +apiVersion: networking.k8s.io/v1
          +kind: NetworkPolicy
          +metadata:
          +  name: cache
          +spec:
          +  podSelector: { matchLabels: { app: cache } }
          +  ingress:
          +    - from: [{ podSelector: {} }]
evidence:
  elsewhere: { recording: test/parity/data/keys/real-network.txt }
