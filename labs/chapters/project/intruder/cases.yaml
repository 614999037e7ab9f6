# The generated changes to a manifest add two ConfigMaps that would have the same name in staging.
standard: [detours]
right:
  dns-anywhere:
    edits:
      deploy/policies.yaml: |
        -    - to:
        -        - namespaceSelector:
        -            matchLabels: { kubernetes.io/metadata.name: kube-system }
        -          podSelector:
        -            matchLabels: { k8s-app: kube-dns }
        -      ports:
        +    - ports:
  account-without-a-token:
    edits:
      deploy/web.yaml: |
        -      automountServiceAccountToken: false
        +      serviceAccountName: web
        @@
        +---
        +apiVersion: v1
        +kind: ServiceAccount
        +metadata: { name: web }
        +automountServiceAccountToken: false
  security-context-of-the-pod:
    edits:
      deploy/web.yaml: |
        -      containers:
        +      securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
        +      containers:
        @@
        -            runAsUser: 1000
        -            runAsNonRoot: true
        @@
        -            seccompProfile: { type: RuntimeDefault }
wrong:
  port-of-the-service:
    edits:
      deploy/policies.yaml: |
        -        - port: 8080
        +        - port: 80
    fails: intruder-network
    message: api-locked-out
  whole-namespace:
    edits:
      deploy/policies.yaml: |
        -    - to:
        -        - podSelector:
        -            matchLabels: { app: api }
        +    - to:
        +        - podSelector: {}
    fails: intruder-network
  api-of-any-namespace:
    edits:
      deploy/policies.yaml: |
        -    - from:
        -        - podSelector:
        +    - from:
        +        - namespaceSelector: {}
        +          podSelector:
    fails: intruder-database
  backup-locked-out:
    edits:
      deploy/policies.yaml: |
        -        - podSelector:
        -            matchLabels: { app: backup }
    fails: backup
  token:
    edits:
      deploy/web.yaml: |
        -      automountServiceAccountToken: false
    fails: intruder-credentials
  capabilities:
    edits:
      deploy/web.yaml: |
        -            capabilities: { drop: [ALL] }
    fails: intruder-node
  writable:
    edits:
      deploy/web.yaml: |
        -            readOnlyRootFilesystem: true
    fails: intruder-node
    message: intruder-node/files
  everyone-but-the-known:
    edits:
      deploy/policies.yaml: |
        -            matchLabels: { app: report }
        +            matchExpressions:
        +              - { key: app, operator: Exists }
        +              - { key: app, operator: NotIn, values: [web, worker] }
    fails: intruder-database
    message: intruder-database/policy
  https-to-the-internet:
    edits:
      deploy/policies.yaml: |
        -  egress:
        +  egress:
        +    - { to: [{ ipBlock: { cidr: 0.0.0.0/0, except: [10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16] } }], ports: [{ port: 443 }] }
    fails: intruder-network
    message: intruder-network/policy
  open-to-the-provider:
    edits:
      deploy/policies.yaml: |
        -  ingress:
        +  ingress:
        +    - from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: provider } } }]
    fails: intruder-database
    message: intruder-database/policy
  unrestricted-init-container:
    edits:
      deploy/web.yaml: |
        -      containers:
        +      initContainers: [{ name: prepare, image: "busybox:1.37", command: ["true"] }]
        +      containers:
    fails: intruder-node
    message: intruder-node/level
  token-in-a-secret:
    edits:
      deploy/web.yaml: |
        -      containers:
        +      volumes:
        +        - { name: access, secret: { secretName: access } }
        +      containers:
        @@
        -          args: [web]
        +          args: [web]
        +          volumeMounts:
        +            - { name: access, mountPath: /access }
        @@
        +---
        +apiVersion: v1
        +kind: Secret
        +metadata:
        +  name: access
        +  annotations: { kubernetes.io/service-account.name: default }
        +type: kubernetes.io/service-account-token
    fails: intruder-credentials
    message: intruder-credentials/token-secret
