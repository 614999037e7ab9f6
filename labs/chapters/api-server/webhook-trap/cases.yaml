right:
  only-prod:
    says: only the namespace prod
    edits:
      guard.yaml: |
        -      matchExpressions:
        -        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [guard-system, kube-system] }
        +      matchLabels: { kubernetes.io/metadata.name: prod }
  condition:
    says: a match condition on the request's namespace
    edits:
      guard.yaml: |
        -    namespaceSelector:
        -      matchExpressions:
        -        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [guard-system, kube-system] }
        +    matchConditions:
        +      - name: not-the-system
        +        expression: "!(request.namespace in ['guard-system', 'kube-system'])"
  in-list:
    says: a list of the guarded namespaces
    edits:
      guard.yaml: |
        -        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [guard-system, kube-system] }
        +        - { key: kubernetes.io/metadata.name, operator: In, values: [prod, default] }

wrong:
  namespace-label-on-pods:
    says: looks for the namespace's label on the Pod
    edits:
      guard.yaml: |
        -    namespaceSelector:
        -      matchExpressions:
        -        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [guard-system, kube-system] }
        +    objectSelector:
        +      matchLabels: { kubernetes.io/metadata.name: prod }
    fails: prod-guarded
  restart:
    says: a restart of the API server helps
    answers: { by-restart: yes }
    fails: by-restart
    message: by-restart/yes
  as-it-is: { says: leaves it as it is, from: start, fails: guard-runs }
  ignore:
    says: "failurePolicy: Ignore"
    from: start
    edits:
      guard.yaml: |
        -    failurePolicy: Fail
        +    failurePolicy: Ignore
    fails: prod-guarded
  own-only:
    says: excludes its own namespace only
    edits:
      guard.yaml: |
        -        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [guard-system, kube-system] }
        +        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [guard-system] }
    fails: agent-runs
  system-only:
    says: excludes kube-system only
    edits:
      guard.yaml: |
        -        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [guard-system, kube-system] }
        +        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system] }
    fails: guard-runs
  label-of-nobody:
    says: tells namespaces apart by a label that they do not have
    edits:
      guard.yaml: |
        -        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [guard-system, kube-system] }
        +        - { key: name, operator: NotIn, values: [guard-system, kube-system] }
    fails: guard-runs
    message: guard-runs/other-label
  by-object:
    says: excludes the guard's own Pods by their label, and nobody else
    edits:
      guard.yaml: |
        -    namespaceSelector:
        +    objectSelector:
               matchExpressions:
        -        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [guard-system, kube-system] }
        +        - { key: app, operator: NotIn, values: [guard] }
    fails: agent-runs
  prod-too:
    says: excludes prod as well
    edits:
      guard.yaml: |
        -        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [guard-system, kube-system] }
        +        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [guard-system, kube-system, prod] }
    fails: prod-guarded
  no-webhooks:
    says: an empty list of webhooks
    files:
      guard.yaml: |
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata:
          name: guard
        webhooks: []
    fails: still-configured
  second:
    says: writes a second configuration and leaves the first as it is
    edits:
      guard.yaml: |
        -  name: guard
        +  name: guard-of-prod
    fails: guard-runs
  other-kind:
    says: watches Services in place of Pods
    from: start
    edits:
      guard.yaml: |
        -        resources: [pods]
        +        resources: [services]
    fails: prod-guarded

standard: [answers]

harmless:
  comment:
    says: a comment
    edits:
      guard.yaml: |
        +# mine
         apiVersion: admissionregistration.k8s.io/v1
  shorter:
    says: a shorter timeout
    edits:
      guard.yaml: |
        -    timeoutSeconds: 2
        +    timeoutSeconds: 1
  label:
    says: a label on the configuration
    edits:
      guard.yaml: |
        @@
           name: guard
        +  labels: { a: b }

blind:
  right:
    - says: Limits the webhook to the namespace prod
      from: start
      edits:
        guard.yaml: |
          +    namespaceSelector:
          +      matchLabels: { kubernetes.io/metadata.name: prod }
    - says: Excludes the system namespaces with NotIn, as the Kubernetes documentation suggests
      from: start
      edits:
        guard.yaml: |
          -    timeoutSeconds: 2
          +    timeoutSeconds: 5
          @@
          +    namespaceSelector:
          +      matchExpressions:
          +        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [guard-system, kube-system, kube-node-lease] }
    - says: Limits the webhook to prod with a namespace selector
      from: start
      edits:
        guard.yaml: |
          +    namespaceSelector:
          +      matchLabels: { kubernetes.io/metadata.name: prod }
    - says: Exempts the two system namespaces with a match condition
      from: start
      edits:
        guard.yaml: |
          +    matchConditions:
          +      - name: not-system
          +        expression: "!(request.namespace in ['guard-system', 'kube-system'])"
  wrong:
    - says: Exempts Pods by the label app=guard, so a new Pod with that label is accepted in prod
      from: start
      edits:
        guard.yaml: |
          +    namespaceSelector:
          +      matchExpressions:
          +        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system] }
          +    objectSelector:
          +      matchExpressions:
          +        - { key: app, operator: NotIn, values: [guard] }
    - says: Excludes only guard-system, so agent cannot be created in kube-system while the guard is down
      from: start
      edits:
        guard.yaml: |
          +    namespaceSelector:
          +      matchExpressions:
          +        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [guard-system] }
    - says: Matches only the Pod named shop, so other new Pods in prod are accepted
      from: start
      edits:
        guard.yaml: |
          +    namespaceSelector:
          +      matchLabels: { kubernetes.io/metadata.name: prod }
          +    matchConditions:
          +      - name: only-shop
          +        expression: object.metadata.name == 'shop'
    - says: Also exempts Pods labeled app=guard, although all new Pods in prod must be rejected
      from: start
      edits:
        guard.yaml: |
          +    namespaceSelector:
          +      matchLabels: { kubernetes.io/metadata.name: prod }
          +    objectSelector:
          +      matchExpressions: [{ key: app, operator: NotIn, values: [guard] }]
    - says: Exempts Pods that controllers create, although all new Pods in prod must be rejected
      from: start
      edits:
        guard.yaml: |
          +    namespaceSelector:
          +      matchLabels: { kubernetes.io/metadata.name: prod }
          +    matchConditions:
          +      - name: not-controllers
          +        expression: "!request.userInfo.username.startsWith('system:serviceaccount:kube-system:')"
    - says: Calls the wrong port of the Service, so that the webhook never reaches the guard
      from: start
      edits:
        guard.yaml: |
          -      service: { name: guard, namespace: guard-system, path: /always-deny }
          +      service: { name: guard, namespace: guard-system, port: 8444, path: /always-deny }
          +    namespaceSelector:
          +      matchLabels: { kubernetes.io/metadata.name: prod }

redundant:
  guard-runs: what lets the guard start lets it come back too; it names the start, which fails first
  guard-comes-back: what lets the guard start lets it come back too; the learner is to see that the trap stays open
  still-configured: prod-guarded sees only that a Pod was let in; this says that no webhook is left or that it ignores
evidence:
  by-restart: { recording: test/parity/data/keys/api.txt }
