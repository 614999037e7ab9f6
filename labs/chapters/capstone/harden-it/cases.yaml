right:
  one-port:
    edits:
      policy.yaml: |
        +      ports: [{ port: 8080 }]
  explicit-user:
    edits:
      ferry.yaml: |2
                 runAsNonRoot: true
        +        runAsUser: 101
  empty-egress-list:
    edits:
      policy.yaml: |
        +  egress: []
  token-for-another-audience:
    edits:
      ferry.yaml: |2
                       mountPath: /tmp
        +            - { name: token, mountPath: /var/run/api }
        @@
                   emptyDir: {}
        +        - name: token
        +          projected: { sources: [{ serviceAccountToken: { path: token, audience: vault } }] }
wrong:
  selects-every-pod:
    edits:
      policy.yaml: |
        -  podSelector:
        -    matchLabels:
        -      app: ferry
        +  podSelector: {}
    fails: selector
  keeps-capabilities:
    edits:
      ferry.yaml: |
        -              drop: [ALL]
        +              drop: [NET_RAW]
    fails: restricted
  keeps-the-token:
    edits:
      ferry.yaml: |
        -      automountServiceAccountToken: false
    fails: container
    message: container/token
  nowhere-to-write:
    edits:
      ferry.yaml: |
        -              mountPath: /tmp
        +              mountPath: /data
    fails: serving
    message: serving/rollout
  every-namespace:
    edits:
      policy.yaml: |
        -        - namespaceSelector:
        -            matchLabels:
        -              kubernetes.io/metadata.name: kube-system
        +        - namespaceSelector: {}
    fails: network
    message: network/in
  open-egress:
    edits:
      policy.yaml: |
        -  policyTypes: [Ingress, Egress]
        +  policyTypes: [Ingress]
    fails: network
    message: network/out
  blocks-the-controller:
    edits:
      policy.yaml: |
        -              kubernetes.io/metadata.name: kube-system
        +              name: kube-system
    fails: serving
  projected-token:
    edits:
      ferry.yaml: |2
                       mountPath: /tmp
        +            - { name: token, mountPath: /var/run/api }
        @@
                   emptyDir: {}
        +        - name: token
        +          projected: { sources: [{ serviceAccountToken: { path: token } }] }
    fails: container
    message: container/token
  token-in-a-secret:
    edits:
      ferry.yaml: |2
                       mountPath: /tmp
        +            - { name: token, mountPath: /var/run/api }
        @@
                   emptyDir: {}
        +        - name: token
        +          secret: { secretName: token }
      policy.yaml: |
        +---
        +apiVersion: v1
        +kind: Secret
        +metadata:
        +  name: token
        +  annotations: { kubernetes.io/service-account.name: default }
        +type: kubernetes.io/service-account-token
    fails: container
    message: container/token
  writable-init-container:
    edits:
      ferry.yaml: |
        +      initContainers:
        +        - name: prepare
        +          image: registry.workbook.example/ferry:1.0
        +          command: ["true"]
        +          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
    fails: container
    message: container/files
  admits-another-application:
    edits:
      policy.yaml: |
        +        - podSelector: { matchLabels: { app: monitor } }
    fails: network
    message: network/in
  admits-an-address-range:
    edits:
      policy.yaml: |
        +        - ipBlock: { cidr: 192.0.2.0/24 }
    fails: network
    message: network/in
  may-call-the-nodes:
    edits:
      policy.yaml: |
        +  egress: [{ to: [{ ipBlock: { cidr: 192.168.64.0/24 } }] }]
    fails: network
    message: network/out
  may-call-a-database:
    edits:
      policy.yaml: |
        +  egress: [{ to: [{ podSelector: { matchLabels: { app: database } } }] }]
    fails: network
    message: network/out
survivors:
  "more:ferry.yaml#0.spec.replicas": The grader refuses it as out of scope, which the mutation test does not consult.
redundant:
  others: It reports changes beyond the task, which would otherwise fail an unrelated check.
blind:
  right:
    - says: Sets everything on the container, and allows only port 8080
      from: start
      edits:
        ferry.yaml: |2
                   - name: registry
          +      automountServiceAccountToken: false
          +      volumes: [{ name: tmp, emptyDir: { medium: Memory } }]
                 containers:
          @@
                           seconds: 5
          +          volumeMounts: [{ name: tmp, mountPath: /tmp }]
          +          securityContext:
          +            runAsNonRoot: true
          +            seccompProfile: { type: RuntimeDefault }
          +            allowPrivilegeEscalation: false
          +            readOnlyRootFilesystem: true
          +            capabilities: { drop: [ALL] }
        policy.yaml: |
          -  policyTypes: [Ingress]
          +  policyTypes: [Ingress, Egress]
          @@
          -    - {} # This rule allows everything.
          +    - from:
          +        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
          +      ports: [{ port: 8080 }]
          +  egress: []
    - says: Uses a ServiceAccount without a token, and a second policy for egress
      from: start
      edits:
        ferry.yaml: |
          +apiVersion: v1
          +kind: ServiceAccount
          +metadata: { name: ferry }
          +automountServiceAccountToken: false
          +---
           apiVersion: apps/v1
          @@
                   - name: registry
          +      serviceAccountName: ferry
          +      volumes: [{ name: tmp, emptyDir: { medium: Memory } }]
                 containers:
          @@
                           seconds: 5
          +          volumeMounts: [{ name: tmp, mountPath: /tmp }]
          +          securityContext:
          +            runAsNonRoot: true
          +            seccompProfile: { type: RuntimeDefault }
          +            allowPrivilegeEscalation: false
          +            readOnlyRootFilesystem: true
          +            capabilities: { drop: [ALL] }
        policy.yaml: |
          -    - {} # This rule allows everything.
          +    - from:
          +        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
          +---
          +apiVersion: networking.k8s.io/v1
          +kind: NetworkPolicy
          +metadata: { name: ferry-egress }
          +spec:
          +  podSelector: { matchLabels: { app: ferry } }
          +  policyTypes: [Egress]
  wrong:
    - says: Allows DNS queries
      from: start
      edits:
        ferry.yaml: |2
                   - name: registry
          +      automountServiceAccountToken: false
          +      volumes: [{ name: tmp, emptyDir: { medium: Memory } }]
                 containers:
          @@
                           seconds: 5
          +          volumeMounts: [{ name: tmp, mountPath: /tmp }]
          +          securityContext:
          +            runAsNonRoot: true
          +            seccompProfile: { type: RuntimeDefault }
          +            allowPrivilegeEscalation: false
          +            readOnlyRootFilesystem: true
          +            capabilities: { drop: [ALL] }
        policy.yaml: |
          -  policyTypes: [Ingress]
          +  policyTypes: [Ingress, Egress]
          @@
          -    - {} # This rule allows everything.
          +    - from:
          +        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
          +  egress: [{ ports: [{ port: 53, protocol: UDP }] }]
    - says: Allows every namespace except default
      from: start
      edits:
        ferry.yaml: |2
                   - name: registry
          +      automountServiceAccountToken: false
          +      volumes: [{ name: tmp, emptyDir: { medium: Memory } }]
                 containers:
          @@
                           seconds: 5
          +          volumeMounts: [{ name: tmp, mountPath: /tmp }]
          +          securityContext:
          +            runAsNonRoot: true
          +            seccompProfile: { type: RuntimeDefault }
          +            allowPrivilegeEscalation: false
          +            readOnlyRootFilesystem: true
          +            capabilities: { drop: [ALL] }
        policy.yaml: |
          -  policyTypes: [Ingress]
          +  policyTypes: [Ingress, Egress]
          @@
          -    - {} # This rule allows everything.
          +    - from:
          +        - namespaceSelector: { matchExpressions: [{ key: kubernetes.io/metadata.name, operator: NotIn, values: [default] }] }
    - says: Writes an empty egress list without the policy type
      from: start
      edits:
        ferry.yaml: |2
                   - name: registry
          +      automountServiceAccountToken: false
          +      volumes: [{ name: tmp, emptyDir: { medium: Memory } }]
                 containers:
          @@
                           seconds: 5
          +          volumeMounts: [{ name: tmp, mountPath: /tmp }]
          +          securityContext:
          +            runAsNonRoot: true
          +            seccompProfile: { type: RuntimeDefault }
          +            allowPrivilegeEscalation: false
          +            readOnlyRootFilesystem: true
          +            capabilities: { drop: [ALL] }
        policy.yaml: |
          -    - {} # This rule allows everything.
          +    - from:
          +        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
          +  egress: []
