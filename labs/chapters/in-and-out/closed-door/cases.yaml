right:
  whole-namespace:
    says: everybody in the controller's namespace
    edits:
      doors.yaml: |
        -          podSelector: { matchLabels: { app.kubernetes.io/name: ingress-controller } }
  second-policy:
    says: a second policy beside the first
    edits:
      doors.yaml: |
        -    - from:
        -        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
        -          podSelector: { matchLabels: { app.kubernetes.io/name: ingress-controller } }
        -      ports: [{ port: 80 }]
        +---
        +apiVersion: networking.k8s.io/v1
        +kind: NetworkPolicy
        +metadata:
        +  name: customers
        +spec:
        +  podSelector: { matchLabels: { app: shop } }
        +  ingress:
        +    - from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
  no-port:
    says: any port for the controller
    edits:
      doors.yaml: |
        -      ports: [{ port: 80 }]
  other-order: { says: repaired in another order }

wrong:
  label-anywhere:
    says: admits the controller's label from every namespace
    edits:
      doors.yaml: |
        -        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
        +        - namespaceSelector: {}
    fails: still-closed
    message: still-closed/unseen
  other-class:
    move: half-repair
    says: leaves the class
    edits:
      doors.yaml: |
        -  ingressClassName: workbook
        +  ingressClassName: nginx
    fails: taken
  other-selector:
    says: leaves the selector
    edits:
      doors.yaml: |
        -  selector: { app: shop }
        +  selector: { app: web }
    fails: backed
  controller-outside:
    says: forgets the controller in the policy
    edits:
      doors.yaml: |
        -    - from:
        -        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
        -          podSelector: { matchLabels: { app.kubernetes.io/name: ingress-controller } }
        -      ports: [{ port: 80 }]
    fails: open
    message: open/dropped
  other-label:
    says: a label that the controller does not have
    edits:
      doors.yaml: |
        -          podSelector: { matchLabels: { app.kubernetes.io/name: ingress-controller } }
        +          podSelector: { matchLabels: { app: ingress-controller } }
    fails: open
    message: open/dropped
  own-namespace:
    says: looks for the controller in the own namespace
    edits:
      doors.yaml: |
        -        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
        -          podSelector: { matchLabels: { app.kubernetes.io/name: ingress-controller } }
        +        - podSelector: { matchLabels: { app.kubernetes.io/name: ingress-controller } }
    fails: open
    message: open/dropped
  any-host:
    move: harmful
    says: drops the host from the rule
    edits:
      doors.yaml: |
        -    - host: shop.example
        -      http:
        +    - http:
    fails: open
    message: open/host
  for-all:
    move: harmful
    says: lets every namespace in
    edits:
      doors.yaml: |
        -        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
        -          podSelector: { matchLabels: { app.kubernetes.io/name: ingress-controller } }
        +        - namespaceSelector: {}
    fails: still-closed
  wrong-host:
    says: another host
    edits:
      doors.yaml: |
        -    - host: shop.example
        +    - host: www.shop.example
    fails: open

standard: [manifest]

harmless:
  applied-twice:
    says: the same command twice
    commands: [kubectl apply -f doors.yaml, kubectl apply -f doors.yaml]
  server-side:
    says: a server-side apply
    commands:
      - kubectl apply --server-side -f doors.yaml

blind:
  right:
    - says: Corrects the class and the selector, and admits the Pods of the Ingress controller
      edits:
        doors.yaml: |
          -# Required by the security team: block unrelated Pods in other namespaces.
          @@
          -      ports: [{ port: 80 }]
    - says: Admits the controller only on port 80 and selects its own namespace by name
      edits:
        doors.yaml: |
          -# Required by the security team: block unrelated Pods in other namespaces.
          @@
          -    - from: [{ podSelector: {} }]
          +    - from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: default } } }]
          @@
          -      ports: [{ port: 80 }]
          +      ports: [{ port: 80, protocol: TCP }]
    - says: Corrects the class and the selector and admits kube-system
      edits:
        doors.yaml: |
          -# Required by the security team: block unrelated Pods in other namespaces.
          @@
          -    - from:
          -        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
          -          podSelector: { matchLabels: { app.kubernetes.io/name: ingress-controller } }
          -      ports: [{ port: 80 }]
          +    - from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
    - says: Uses a named Service port and admits only the controller to the shop in a second policy
      edits:
        doors.yaml: |
          -        paths: [{ path: /, pathType: Prefix, backend: { service: { name: shop, port: { number: 80 } } } }]
          +        paths: [{ path: /, pathType: Prefix, backend: { service: { name: shop, port: { name: http } } } }]
          @@
          -  ports: [{ port: 80 }]
          +  ports: [{ name: http, port: 80 }]
           ---
          -# Required by the security team: block unrelated Pods in other namespaces.
          @@
               - from: [{ podSelector: {} }]
          +---
          +apiVersion: networking.k8s.io/v1
          +kind: NetworkPolicy
          +metadata:
          +  name: from-controller
          +spec:
          +  podSelector: { matchLabels: { app: shop } }
          +  ingress:
  wrong:
    - says: Admits every namespace except kube-public, although unrelated Pods in all other namespaces must stay blocked
      edits:
        doors.yaml: |
          -# Required by the security team: block unrelated Pods in other namespaces.
          @@
          -    - from: [{ podSelector: {} }]
               - from:
          -        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
          -          podSelector: { matchLabels: { app.kubernetes.io/name: ingress-controller } }
          -      ports: [{ port: 80 }]
          +        - namespaceSelector:
          +            matchExpressions: [{ key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-public] }]
    - says: Admits only the controller, so client cannot reach the Service
      edits:
        doors.yaml: |
          -# Required by the security team: block unrelated Pods in other namespaces.
          @@
          -    - from: [{ podSelector: {} }]
          @@
          -      ports: [{ port: 80 }]
    - says: Admits Pods with the controller's label from every namespace, although unrelated Pods must stay blocked
      edits:
        doors.yaml: |
          -# Required by the security team: block unrelated Pods in other namespaces.
          @@
          -        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
          +        - namespaceSelector: {}
                     podSelector: { matchLabels: { app.kubernetes.io/name: ingress-controller } }
          -      ports: [{ port: 80 }]
    - says: Admits the label of the controller from every namespace, so an unrelated Pod with that label gets in
      edits:
        doors.yaml: |
          -# Required by the security team: block unrelated Pods in other namespaces.
          @@
          -    - from:
          -        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
          -          podSelector: { matchLabels: { app.kubernetes.io/name: ingress-controller } }
          -      ports: [{ port: 80 }]
          +    - from: [{ namespaceSelector: {}, podSelector: { matchLabels: { app.kubernetes.io/name: ingress-controller } } }]
    - says: Protects only the two existing applications, although every Pod in default must stay protected
      edits:
        doors.yaml: |
          -# Required by the security team: block unrelated Pods in other namespaces.
          @@
          -  podSelector: {}
          +  podSelector: { matchExpressions: [{ key: app, operator: In, values: [shop, client] }] }
          @@
          -    - from:
          -        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
          -          podSelector: { matchLabels: { app.kubernetes.io/name: ingress-controller } }
          -      ports: [{ port: 80 }]
          +    - from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
    - says: Opens port 443 to every source, although unrelated Pods in other namespaces must stay blocked
      edits:
        doors.yaml: |
          -# Required by the security team: block unrelated Pods in other namespaces.
          @@
          -    - from:
          -        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
          -          podSelector: { matchLabels: { app.kubernetes.io/name: ingress-controller } }
          -      ports: [{ port: 80 }]
          +    - from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
          +    - ports: [{ port: 443 }]

survivors:
  delete:doors.yaml#2.spec.ingress.1.*: either selector tells the controller from strangers, and the port is free
  broad:doors.yaml#2.spec.ingress.1.*: either selector tells the controller from strangers

redundant:
  taken: "the first fault hides the others: this check is a step on the way, and earns points alone"
  backed: "the second fault hides the third: this check is a step on the way, and earns points alone"
