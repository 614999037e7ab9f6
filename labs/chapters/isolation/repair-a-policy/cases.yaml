right:
  names-the-protocol:
    edits:
      policy.yaml: |
        -        - port: 9090
        +        - { port: 9090, protocol: TCP }
  implied-type:
    edits:
      policy.yaml: |
        -  policyTypes:
        -    - Ingress
  by-expression:
    edits:
      policy.yaml: |
        -            matchLabels:
        -              app: frontend
        +            matchExpressions: [{ key: app, operator: In, values: [frontend] }]

wrong:
  frontend-on-every-port:
    move: harmful
    from: start
    edits:
      policy.yaml: |
        -      ports:
        -        - port: 80
    fails: nothing-else
    message: nothing-else/console
  port-of-the-service:
    edits:
      policy.yaml: |
        -        - port: 8080
        +        - port: 80
    fails: frontend
  two-peers:
    edits:
      policy.yaml: |
        -          podSelector:
        +        - podSelector:
    fails: nothing-else
    message: nothing-else/peers
  any-namespace:
    edits:
      policy.yaml: |
        -        - namespaceSelector:
        -            matchLabels:
        -              kubernetes.io/metadata.name: monitoring
        +        - namespaceSelector: {}
    fails: nothing-else
    message: nothing-else/peers
  any-port:
    move: half-repair
    edits:
      policy.yaml: |
        -      ports:
        -        - port: 9090
    fails: nothing-else
    message: nothing-else/ports
  wrong-metrics-port:
    edits:
      policy.yaml: |
        -        - port: 9090
        +        - port: 9091
    fails: still-open
    message: still-open/metrics
  whole-namespace:
    move: harmful
    edits:
      policy.yaml: |
        -  podSelector:
        -    matchLabels:
        -      app: api
        +  podSelector: {}
    fails: still-open
    message: still-open/neighbors
  isolates-egress:
    edits:
      policy.yaml: |
        +---
        +apiVersion: networking.k8s.io/v1
        +kind: NetworkPolicy
        +metadata: { name: egress, namespace: shop }
        +spec: { podSelector: { matchLabels: { app: api } }, policyTypes: [Egress] }
    fails: still-open
    message: still-open/egress
  cordons-the-node:
    edits:
      policy.yaml: |
        +---
        +apiVersion: v1
        +kind: Node
        +metadata: { name: worker-1 }
        +spec: { unschedulable: true }
    fails: others
    message: out-of-scope

blind:
  right:
    - says: Names the port of the Pod, joins the two selectors and limits Prometheus to the metrics port
    - says: Uses expressions, explicit namespaces and one-port ranges, with the rules in reverse order
      files:
        policy.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: { name: api, namespace: shop }
          spec:
            podSelector:
              matchExpressions:
                - { key: app, operator: In, values: [api] }
            ingress:
              - ports:
                  - { protocol: TCP, port: 9090, endPort: 9090 }
                from:
                  - namespaceSelector:
                      matchExpressions:
                        - { key: kubernetes.io/metadata.name, operator: In, values: [monitoring] }
                    podSelector:
                      matchExpressions:
                        - { key: app, operator: In, values: [prometheus] }
              - ports:
                  - { protocol: TCP, port: 8080, endPort: 8080 }
                from:
                  - namespaceSelector:
                      matchExpressions:
                        - { key: kubernetes.io/metadata.name, operator: In, values: [shop] }
                    podSelector:
                      matchExpressions:
                        - { key: app, operator: In, values: [frontend] }
  wrong:
    - says: Also keeps port 80 open for the frontend, although it may use only the application
      edits:
        policy.yaml: |
          +        - port: 80
                   - port: 8080
    - says: Selects the monitoring namespace by excluding the present others, so Prometheus Pods of future namespaces are admitted
      edits:
        policy.yaml: |
          -            matchLabels:
          -              kubernetes.io/metadata.name: monitoring
          +            matchExpressions:
          +              - { key: kubernetes.io/metadata.name, operator: NotIn, values: [default, shop, kube-system, kube-public, kube-node-lease] }
    - says: Applies to every Pod except the frontend, although other Pods in shop must not be restricted
      edits:
        policy.yaml: |
          -    matchLabels:
          -      app: api
          +    matchExpressions:
          +      - { key: app, operator: NotIn, values: [frontend] }
