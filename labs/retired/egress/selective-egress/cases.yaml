right:
  two-policies:
    says: a policy for each way out
    edits:
      way-out.yaml: |
        -  name: way-out
        +  name: names
        @@
                 - { port: 53, protocol: TCP }
        +---
        +# Allow the Pod app to reach only cluster DNS and the partner on port 443.
        +apiVersion: networking.k8s.io/v1
        +kind: NetworkPolicy
        +metadata:
        +  name: partner
        +spec:
        +  podSelector:
        +    matchLabels: { app: app }
        +  policyTypes: [Egress]
        +  egress:
  by-label:
    says: only the Pods of the name service
    edits:
      way-out.yaml: |
        @@
                     matchLabels: { kubernetes.io/metadata.name: kube-system }
        +          podSelector: { matchLabels: { k8s-app: kube-dns } }
  partner-first:
    says: the partner first
    edits:
      way-out.yaml: |
        +        - ipBlock: { cidr: 203.0.113.0/28 }
        +      ports:
        +        - port: 443
        +    - to:
                 - namespaceSelector:
        @@
                 - { port: 53, protocol: TCP }
        -    - to:
        -        - ipBlock: { cidr: 203.0.113.0/28 }
        -      ports:
        -        - port: 443
  halves:
    says: the range in two halves
    edits:
      way-out.yaml: |
        -        - ipBlock: { cidr: 203.0.113.0/28 }
        +        - ipBlock: { cidr: 203.0.113.0/29 }
        +        - ipBlock: { cidr: 203.0.113.8/29 }

wrong:
  all-of-kube-system:
    says: every port in kube-system
    edits:
      way-out.yaml: |
        -      ports:
        -        - { port: 53, protocol: UDP }
        -        - { port: 53, protocol: TCP }
    fails: names
    message: names/system
  any-name-server:
    says: port 53 of every address
    edits:
      way-out.yaml: |
        -    - to:
        -        - namespaceSelector:
        -            matchLabels: { kubernetes.io/metadata.name: kube-system }
        -      ports:
        -        - { port: 53, protocol: UDP }
        -        - { port: 53, protocol: TCP }
        +    - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    fails: others
    message: others/dns
  no-names:
    says: forgets DNS
    edits:
      way-out.yaml: |
        -        - namespaceSelector:
        -            matchLabels: { kubernetes.io/metadata.name: kube-system }
        -      ports:
        -        - { port: 53, protocol: UDP }
        -        - { port: 53, protocol: TCP }
        -    - to:
    fails: names
  only-names:
    says: forgets the partner
    edits:
      way-out.yaml: |
        -    - to:
        -        - ipBlock: { cidr: 203.0.113.0/28 }
        -      ports:
        -        - port: 443
    fails: partner
  one-address:
    says: only one of the partner's servers
    edits:
      way-out.yaml: |
        -        - ipBlock: { cidr: 203.0.113.0/28 }
        +        - ipBlock: { cidr: 203.0.113.3/32 }
    fails: partner
  too-wide:
    says: the whole range around it
    edits:
      way-out.yaml: |
        -        - ipBlock: { cidr: 203.0.113.0/28 }
        +        - ipBlock: { cidr: 203.0.113.0/24 }
    fails: others
  only-ingress:
    says: closes the way in
    from: start
    edits:
      way-out.yaml: |
        +  policyTypes: [Ingress]
    fails: others
    message: open
  whole-cluster:
    says: all Pods for DNS
    edits:
      way-out.yaml: |
        -    - to:
        -        - namespaceSelector:
        -            matchLabels: { kubernetes.io/metadata.name: kube-system }
        -      ports:
        -        - { port: 53, protocol: UDP }
        -        - { port: 53, protocol: TCP }
        +    - to: [{ namespaceSelector: {} }]
    fails: names
    message: names/inside
  every-port:
    says: all ports of the partner
    edits:
      way-out.yaml: |
        -      ports:
        -        - port: 443
    fails: partner
    message: partner/port
  everybody:
    says: selects every Pod
    edits:
      way-out.yaml: |
        -  podSelector:
        -    matchLabels: { app: app }
        +  podSelector: {}
    fails: neighbour

standard: [manifest, apply-commands]

blind:
  right:
    - says: Allows the partner on port 443 and the DNS Pods on port 53
      from: start
      edits:
        way-out.yaml: |
          -# Allow the Pod app to reach only cluster DNS and the partner on port 443.
          @@
          +  policyTypes: [Egress]
          +  egress:
          +    - to:
          +        - ipBlock: { cidr: 203.0.113.0/28 }
          +      ports: [{ port: 443, protocol: TCP }]
          +    - to:
          +        - namespaceSelector:
          +            matchLabels: { kubernetes.io/metadata.name: kube-system }
          +          podSelector:
          +            matchLabels: { k8s-app: kube-dns }
          +      ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    - says: Uses two halves of the range, match expressions and the default protocol
      from: start
      edits:
        way-out.yaml: |
          -# Allow the Pod app to reach only cluster DNS and the partner on port 443.
          @@
          -    matchLabels: { app: app }
          +    matchExpressions: [{ key: app, operator: In, values: [app] }]
          +  policyTypes: [Egress]
          +  egress:
          +    - to:
          +        - ipBlock: { cidr: 203.0.113.0/29 }
          +        - ipBlock: { cidr: 203.0.113.8/29 }
          +      ports: [{ port: 443 }]
          +    - to:
          +        - namespaceSelector:
          +            matchLabels: { kubernetes.io/metadata.name: kube-system }
          +          podSelector:
          +            matchExpressions: [{ key: k8s-app, operator: In, values: [kube-dns] }]
          +      ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    - says: Allows the partner on TCP 443 and the DNS Pods on port 53
      from: start
      edits:
        way-out.yaml: |
          -# Allow the Pod app to reach only cluster DNS and the partner on port 443.
          @@
          +  policyTypes: [Egress]
          +  egress:
          +    - to: [{ ipBlock: { cidr: 203.0.113.0/28 } }]
          +      ports: [{ port: 443, protocol: TCP }]
          +    - to:
          +        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
          +          podSelector: { matchLabels: { k8s-app: kube-dns } }
          +      ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    - says: Uses match expressions, named DNS ports and a wider block with an exception
      from: start
      edits:
        way-out.yaml: |
          -# Allow the Pod app to reach only cluster DNS and the partner on port 443.
          @@
          -    matchLabels: { app: app }
          +    matchExpressions: [{ key: app, operator: In, values: [app] }]
          +  policyTypes: [Egress]
          +  egress:
          +    - to: [{ ipBlock: { cidr: 203.0.113.0/27, except: [203.0.113.16/28] } }]
          +      ports: [{ port: 443 }]
          +    - to:
          +        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
          +          podSelector: { matchLabels: { k8s-app: kube-dns } }
          +      ports: [{ port: dns, protocol: UDP }, { port: dns-tcp, protocol: TCP }]
  wrong:
    - says: Allows 203.0.113.0/27, which includes servers of others
      from: start
      edits:
        way-out.yaml: |
          -# Allow the Pod app to reach only cluster DNS and the partner on port 443.
          @@
          +  policyTypes: [Egress]
          +  egress:
          +    - to:
          +        - ipBlock: { cidr: 203.0.113.0/27 }
          +      ports: [{ port: 443, protocol: TCP }]
          +    - to:
          +        - namespaceSelector:
          +            matchLabels: { kubernetes.io/metadata.name: kube-system }
          +          podSelector:
          +            matchLabels: { k8s-app: kube-dns }
          +      ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    - says: Allows port 53 to every destination, although only cluster DNS may be reached
      from: start
      edits:
        way-out.yaml: |
          -# Allow the Pod app to reach only cluster DNS and the partner on port 443.
          @@
          +  policyTypes: [Egress]
          +  egress:
          +    - to:
          +        - ipBlock: { cidr: 203.0.113.0/28 }
          +      ports: [{ port: 443, protocol: TCP }]
          +    - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    - says: Allows ports 443 to 444 of the partner instead of only 443
      from: start
      edits:
        way-out.yaml: |
          -# Allow the Pod app to reach only cluster DNS and the partner on port 443.
          @@
          +  policyTypes: [Egress]
          +  egress:
          +    - to:
          +        - ipBlock: { cidr: 203.0.113.0/28 }
          +      ports: [{ port: 443, endPort: 444, protocol: TCP }]
          +    - to:
          +        - namespaceSelector:
          +            matchLabels: { kubernetes.io/metadata.name: kube-system }
          +          podSelector:
          +            matchLabels: { k8s-app: kube-dns }
          +      ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    - says: Also opens UDP 443 to the partner, although only TCP is allowed
      from: start
      edits:
        way-out.yaml: |
          -# Allow the Pod app to reach only cluster DNS and the partner on port 443.
          @@
          +  policyTypes: [Egress]
          +  egress:
          +    - to: [{ ipBlock: { cidr: 203.0.113.0/28 } }]
          +      ports: [{ port: 443, protocol: TCP }, { port: 443, protocol: UDP }]
          +    - to:
          +        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
          +          podSelector: { matchLabels: { k8s-app: kube-dns } }
          +      ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    - says: Allows Pods labeled kube-dns in any namespace, although only the cluster DNS in kube-system may be reachable
      from: start
      edits:
        way-out.yaml: |
          -# Allow the Pod app to reach only cluster DNS and the partner on port 443.
          @@
          +  policyTypes: [Egress]
          +  egress:
          +    - to: [{ ipBlock: { cidr: 203.0.113.0/28 } }]
          +      ports: [{ port: 443, protocol: TCP }]
          +    - to:
          +        - namespaceSelector: {}
          +          podSelector: { matchLabels: { k8s-app: kube-dns } }
          +      ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    - says: Omits policyTypes, so ingress is denied too and other Pods can no longer connect to app, although they must not be affected
      from: start
      edits:
        way-out.yaml: |
          -# Allow the Pod app to reach only cluster DNS and the partner on port 443.
          @@
          +  egress:
          +    - to: [{ ipBlock: { cidr: 203.0.113.0/28 } }]
          +      ports: [{ port: 443, protocol: TCP }]
          +    - to:
          +        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
          +          podSelector: { matchLabels: { k8s-app: kube-dns } }
          +      ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]

survivors:
  "*:way-out.yaml#0.spec.egress.0.*": how wide the door to the name service is, nobody said
