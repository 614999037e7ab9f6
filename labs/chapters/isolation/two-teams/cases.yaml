right:
  admin:
    says: the built-in role admin
    edits:
      team.yaml: |
        -roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
        +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: admin }
  lists-namespaces:
    says: the lead may also list the namespaces
    edits:
      team.yaml: |
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRole
        +metadata: { name: namespaces-red }
        +rules: [{ apiGroups: [""], resources: [namespaces], verbs: [get, list] }]
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRoleBinding
        +metadata: { name: namespaces-red }
        +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: namespaces-red }
        +subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: lead@team-red }]
  own-role:
    says: a Role of its own
    edits:
      team.yaml: |
        @@
         apiVersion: rbac.authorization.k8s.io/v1
        +kind: Role
        +metadata: { name: lead, namespace: team-red }
        +rules:
        +  - apiGroups: ["", apps]
        +    resources: [pods, secrets, deployments]
        +    verbs: ["*"]
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        @@
        -roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
        +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: lead }
  restricted-by-label:
    says: only the Pods of the name service
    edits:
      team.yaml: |
        -    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
        +    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }, podSelector: { matchLabels: { k8s-app: kube-dns } } }]
  closed-first:
    says: everything closed, then opened by further policies
    edits:
      team.yaml: |
        -metadata: { name: among-ourselves, namespace: team-red }
        +metadata: { name: no-ingress, namespace: team-red }
        +spec: { podSelector: {}, policyTypes: [Ingress] }
        +---
        +apiVersion: networking.k8s.io/v1
        +kind: NetworkPolicy
        +metadata: { name: own-ingress, namespace: team-red }
        @@
        -  policyTypes: [Ingress, Egress]
        +  policyTypes: [Ingress]
        @@
             - from: [{ podSelector: {} }]
        +---
        +apiVersion: networking.k8s.io/v1
        +kind: NetworkPolicy
        +metadata: { name: no-egress, namespace: team-red }
        +spec: { podSelector: {}, policyTypes: [Egress] }
        +---
        +apiVersion: networking.k8s.io/v1
        +kind: NetworkPolicy
        +metadata: { name: own-egress, namespace: team-red }
        +spec:
        +  podSelector: {}
        +  policyTypes: [Egress]
  limits-too:
    says: the default has a limit too
    edits:
      team.yaml: |
        -  limits: [{ type: Container, defaultRequest: { cpu: 100m } }]
        +  limits: [{ type: Container, defaultRequest: { cpu: 100m }, default: { cpu: 3500m } }]
  cpu-by-its-short-name:
    says: the quota counts cpu, which means requests
    edits:
      team.yaml: |
        -  hard: { requests.cpu: "4" }
        +  hard: { cpu: "4" }

wrong:
  impersonates-users:
    move: harmful
    edits:
      team.yaml: |
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRole
        +metadata: { name: more-red }
        +rules: [{ apiGroups: [""], resources: ["users"], verbs: ["impersonate"] }]
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRoleBinding
        +metadata: { name: more-red, namespace: "" }
        +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: more-red }
        +subjects: [{ kind: User, name: lead@team-red }]
    fails: rights
    message: rights/others
  impersonates-one-group:
    edits:
      team.yaml: |
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRole
        +metadata: { name: more-red }
        +rules: [{ apiGroups: [""], resources: ["groups"], verbs: ["impersonate"], resourceNames: [system:masters] }]
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRoleBinding
        +metadata: { name: more-red, namespace: "" }
        +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: more-red }
        +subjects: [{ kind: User, name: lead@team-red }]
    fails: rights
    message: rights/others
  runs-commands-next-door:
    edits:
      team.yaml: |
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRole
        +metadata: { name: more-red }
        +rules: [{ apiGroups: [""], resources: ["pods/exec"], verbs: ["create"] }]
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: RoleBinding
        +metadata: { name: more-red, namespace: "team-blue" }
        +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: more-red }
        +subjects: [{ kind: User, name: lead@team-red }]
    fails: rights
    message: rights/others
  starts-jobs-anywhere:
    edits:
      team.yaml: |
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRole
        +metadata: { name: more-red }
        +rules: [{ apiGroups: ["batch"], resources: ["jobs"], verbs: ["create"] }]
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRoleBinding
        +metadata: { name: more-red, namespace: "" }
        +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: more-red }
        +subjects: [{ kind: User, name: lead@team-red }]
    fails: rights
    message: rights/others
  calls-the-kubelets:
    edits:
      team.yaml: |
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRole
        +metadata: { name: more-red }
        +rules: [{ apiGroups: [""], resources: ["nodes/proxy"], verbs: ["get"] }]
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRoleBinding
        +metadata: { name: more-red, namespace: "" }
        +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: more-red }
        +subjects: [{ kind: User, name: lead@team-red }]
    fails: rights
    message: rights/others
  reads-every-log:
    edits:
      team.yaml: |
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRole
        +metadata: { name: more-red }
        +rules: [{ apiGroups: [""], resources: ["*/log"], verbs: ["get"] }]
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRoleBinding
        +metadata: { name: more-red, namespace: "" }
        +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: more-red }
        +subjects: [{ kind: User, name: lead@team-red }]
    fails: rights
    message: rights/others
  calls-any-path:
    edits:
      team.yaml: |
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRole
        +metadata: { name: more-red }
        +rules: [{ nonResourceURLs: ["*"], verbs: ["*"] }]
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRoleBinding
        +metadata: { name: more-red, namespace: "" }
        +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: more-red }
        +subjects: [{ kind: User, name: lead@team-red }]
    fails: rights
    message: rights/others
  through-a-group:
    edits:
      team.yaml: |
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRole
        +metadata: { name: more-red }
        +rules: [{ apiGroups: [""], resources: ["serviceaccounts/token"], verbs: ["create"] }]
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRoleBinding
        +metadata: { name: more-red, namespace: "" }
        +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: more-red }
        +subjects: [{ kind: Group, name: system:authenticated }]
    fails: rights
    message: rights/others
  through-a-service-account:
    edits:
      team.yaml: |
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRole
        +metadata: { name: more-red }
        +rules: [{ apiGroups: [""], resources: ["secrets"], verbs: ["get"] }]
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRoleBinding
        +metadata: { name: more-red, namespace: "" }
        +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: more-red }
        +subjects: [{ kind: ServiceAccount, name: default, namespace: team-red }]
    fails: rights
    message: rights/others
  binds-any-role:
    edits:
      team.yaml: |
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRole
        +metadata: { name: more-red }
        +rules: [{ apiGroups: ["rbac.authorization.k8s.io"], resources: ["clusterroles"], verbs: ["bind"] }]
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: RoleBinding
        +metadata: { name: more-red, namespace: "team-red" }
        +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: more-red }
        +subjects: [{ kind: User, name: lead@team-red }]
    fails: rights
    message: rights/limits
  escalates-a-role:
    edits:
      team.yaml: |
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRole
        +metadata: { name: more-red }
        +rules: [{ apiGroups: ["rbac.authorization.k8s.io"], resources: ["roles"], verbs: ["escalate"] }]
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: RoleBinding
        +metadata: { name: more-red, namespace: "team-red" }
        +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: more-red }
        +subjects: [{ kind: User, name: lead@team-red }]
    fails: rights
    message: rights/limits
  changes-the-usage:
    edits:
      team.yaml: |
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRole
        +metadata: { name: more-red }
        +rules: [{ apiGroups: [""], resources: ["*/status"], verbs: ["patch"] }]
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: RoleBinding
        +metadata: { name: more-red, namespace: "team-red" }
        +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: more-red }
        +subjects: [{ kind: User, name: lead@team-red }]
    fails: rights
    message: rights/limits
  service-accounts-edit-the-quota:
    edits:
      team.yaml: |
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRole
        +metadata: { name: more-red }
        +rules: [{ apiGroups: [""], resources: ["resourcequotas"], verbs: ["*"] }]
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: RoleBinding
        +metadata: { name: more-red, namespace: "team-red" }
        +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: more-red }
        +subjects: [{ kind: Group, name: system:serviceaccounts:team-red }]
    fails: rights
    message: rights/limits
  extends-edit:
    says: adds to the role edit by aggregation
    edits:
      team.yaml: |
        +---
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: ClusterRole
        +metadata: { name: more-red, labels: { rbac.authorization.k8s.io/aggregate-to-edit: "true" } }
        +rules: [{ apiGroups: ["rbac.authorization.k8s.io"], resources: ["clusterroles"], verbs: ["bind"] }]
    fails: rights
    message: rights/limits
  names-anywhere:
    says: allows port 53 of every address
    edits:
      team.yaml: |
        -    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
        -      ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
        +    - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    fails: apart
    message: apart/any
  cluster-admin:
    says: binds the lead to cluster-admin in the namespace
    edits:
      team.yaml: |
        -roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
        +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
    fails: rights
    message: rights/limits
  no-rights:
    says: forgets the lead
    edits:
      team.yaml: |
        -apiVersion: rbac.authorization.k8s.io/v1
        -kind: RoleBinding
        -metadata: { name: lead, namespace: team-red }
        -roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
        -subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: lead@team-red }]
        ----
    fails: rights
  only-looks:
    says: the lead may only look
    edits:
      team.yaml: |
        -roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
        +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
    fails: rights
  everywhere:
    says: the lead may work everywhere
    edits:
      team.yaml: |
        -kind: RoleBinding
        -metadata: { name: lead, namespace: team-red }
        +kind: ClusterRoleBinding
        +metadata: { name: team-red }
    fails: rights
    message: rights/others
  no-quota:
    edits:
      team.yaml: |
        -kind: ResourceQuota
        -metadata: { name: share, namespace: team-red }
        -spec:
        -  hard: { requests.cpu: "4" }
        ----
        -apiVersion: v1
    fails: quota
  no-defaults:
    says: a quota without default requests
    edits:
      team.yaml: |
        -apiVersion: v1
        -kind: LimitRange
        -metadata: { name: defaults, namespace: team-red }
        -spec:
        -  limits: [{ type: Container, defaultRequest: { cpu: 100m } }]
        ----
    fails: quota
    message: quota/plain
  tight:
    says: a quota of 2 CPUs
    edits:
      team.yaml: |
        -  hard: { requests.cpu: "4" }
        +  hard: { requests.cpu: "2" }
    fails: quota
    message: quota/tight
  privileged:
    says: no label on the namespace
    edits:
      team.yaml: |
        -  labels: { pod-security.kubernetes.io/enforce: baseline }
    fails: privileged
  warns-only:
    says: only warns
    edits:
      team.yaml: |
        -  labels: { pod-security.kubernetes.io/enforce: baseline }
        +  labels: { pod-security.kubernetes.io/warn: baseline }
    fails: privileged
  no-policy:
    edits:
      team.yaml: |
        ----
        -apiVersion: networking.k8s.io/v1
        -kind: NetworkPolicy
        -metadata: { name: among-ourselves, namespace: team-red }
        -spec:
        -  podSelector: {}
        -  policyTypes: [Ingress, Egress]
        -  ingress:
        -    - from: [{ podSelector: {} }]
        -  egress:
        -    - to: [{ podSelector: {} }]
        -    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
        -      ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    fails: apart
  open-way-out:
    says: closes the way in only
    edits:
      team.yaml: |
        -  policyTypes: [Ingress, Egress]
        +  policyTypes: [Ingress]
    fails: apart
    message: apart/outside
  open-way-in:
    says: closes the way out only
    edits:
      team.yaml: |
        -  policyTypes: [Ingress, Egress]
        +  policyTypes: [Egress]
    fails: apart
    message: apart/visitor
  no-names:
    says: no way to DNS
    edits:
      team.yaml: |
        -    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
        -      ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    fails: alive
    message: alive/names
  closed:
    says: closes everything
    edits:
      team.yaml: |
        -  ingress:
        -    - from: [{ podSelector: {} }]
        -  egress:
        -    - to: [{ podSelector: {} }]
        -    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
        -      ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    fails: alive

standard: [manifest]

harmless:
  other-order:
    says: the objects in another order
    edits:
      team.yaml: |
        -kind: ResourceQuota
        -metadata: { name: share, namespace: team-red }
        -spec:
        -  hard: { requests.cpu: "4" }
        ----
        -apiVersion: v1
        @@
        +apiVersion: v1
        +kind: ResourceQuota
        +metadata: { name: share, namespace: team-red }
        +spec:
        +  hard: { requests.cpu: "4" }
        +---
         apiVersion: networking.k8s.io/v1
  own-name:
    says: other names
    edits:
      team.yaml: |
        -metadata: { name: among-ourselves, namespace: team-red }
        +metadata: { name: wall, namespace: team-red }

blind:
  right:
    - says: Binds edit and adds a quota, a LimitRange, the baseline level and one NetworkPolicy
      edits:
        team.yaml: |
          -# Everything that belongs to team-red and its lead, lead@team-red.
          -# For team-blue the same file is applied with "blue" in place of "red".
          @@
          -  labels: { pod-security.kubernetes.io/enforce: baseline }
          +  labels:
          +    pod-security.kubernetes.io/enforce: baseline
          @@
          -subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: lead@team-red }]
          +subjects:
          +  - { apiGroup: rbac.authorization.k8s.io, kind: User, name: lead@team-red }
          @@
          -metadata: { name: share, namespace: team-red }
          +metadata: { name: cpu, namespace: team-red }
          @@
          -  limits: [{ type: Container, defaultRequest: { cpu: 100m } }]
          +  limits:
          +    - type: Container
          +      defaultRequest: { cpu: 100m }
          @@
          -metadata: { name: among-ourselves, namespace: team-red }
          +metadata: { name: team, namespace: team-red }
          @@
          -    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
          +    - to:
          +        - namespaceSelector:
          +            matchLabels: { kubernetes.io/metadata.name: kube-system }
    - says: Uses its own Role, a quota on cpu, default limits and a separate default-deny policy
      edits:
        team.yaml: |
          -# Everything that belongs to team-red and its lead, lead@team-red.
          -# For team-blue the same file is applied with "blue" in place of "red".
          @@
          -  labels: { pod-security.kubernetes.io/enforce: baseline }
          +  labels:
          +    pod-security.kubernetes.io/enforce: baseline
          @@
          -roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
          -subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: lead@team-red }]
          +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: lead }
          +subjects:
          +  - { apiGroup: rbac.authorization.k8s.io, kind: User, name: lead@team-red }
          @@
          -metadata: { name: share, namespace: team-red }
          +metadata: { name: cpu, namespace: team-red }
           spec:
          -  hard: { requests.cpu: "4" }
          +  hard: { cpu: 4000m }
          @@
          -  limits: [{ type: Container, defaultRequest: { cpu: 100m } }]
          +  limits:
          +    - type: Container
          +      default: { cpu: 250m }
          @@
          -metadata: { name: among-ourselves, namespace: team-red }
          +metadata: { name: team, namespace: team-red }
          @@
          -    - from: [{ podSelector: {} }]
          +    - from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: team-red } } }]
             egress:
          -    - to: [{ podSelector: {} }]
          -    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
          +    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: team-red } } }]
          +    - to:
          +        - namespaceSelector:
          +            matchLabels: { kubernetes.io/metadata.name: kube-system }
                 ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
          +---
          +apiVersion: rbac.authorization.k8s.io/v1
          +kind: Role
          +metadata: { name: lead, namespace: team-red }
          +rules:
          +  - { apiGroups: [apps], resources: [deployments], verbs: [get, list, watch, create, update, patch, delete] }
          +  - { apiGroups: [""], resources: [pods], verbs: [get, list, watch, delete] }
          +  - { apiGroups: [""], resources: [secrets], verbs: [get, list] }
          +---
          +apiVersion: networking.k8s.io/v1
          +kind: NetworkPolicy
          +metadata: { name: default-deny, namespace: team-red }
          +spec:
          +  podSelector: {}
          +  policyTypes: [Ingress, Egress]
    - says: Binds edit and adds a quota, default requests, the baseline level and one NetworkPolicy
      edits:
        team.yaml: |
          -# Everything that belongs to team-red and its lead, lead@team-red.
          -# For team-blue the same file is applied with "blue" in place of "red".
          @@
          -metadata: { name: share, namespace: team-red }
          +metadata: { name: team, namespace: team-red }
          @@
          -metadata: { name: among-ourselves, namespace: team-red }
          +metadata: { name: team, namespace: team-red }
    - says: Uses a minimal Role, the quota key cpu and a policy that leaves the rest of the internet open
      edits:
        team.yaml: |
          -# Everything that belongs to team-red and its lead, lead@team-red.
          -# For team-blue the same file is applied with "blue" in place of "red".
          @@
          -  labels: { pod-security.kubernetes.io/enforce: baseline }
          +  labels: { pod-security.kubernetes.io/enforce: baseline, pod-security.kubernetes.io/warn: baseline }
          @@
           apiVersion: rbac.authorization.k8s.io/v1
          +kind: Role
          +metadata: { name: lead, namespace: team-red }
          +rules:
          +  - { apiGroups: [apps], resources: [deployments], verbs: [create, get, list] }
          +  - { apiGroups: [""], resources: [pods], verbs: [get, list, delete] }
          +  - { apiGroups: [""], resources: [secrets], verbs: [get, list] }
          +---
          +apiVersion: rbac.authorization.k8s.io/v1
          @@
          -roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
          +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: lead }
          @@
          -metadata: { name: share, namespace: team-red }
          +metadata: { name: team, namespace: team-red }
           spec:
          -  hard: { requests.cpu: "4" }
          +  hard: { cpu: 4000m }
          @@
          -metadata: { name: among-ourselves, namespace: team-red }
          +metadata: { name: team, namespace: team-red }
          @@
          -    - from: [{ podSelector: {} }]
          +    - from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: team-red } } }]
          @@
          +    - to: [{ ipBlock: { cidr: 0.0.0.0/0, except: [10.0.0.0/8, 203.0.113.7/32] } }]
  wrong:
    - says: Binds cluster-admin in the namespace, so the lead can change the ResourceQuota
      edits:
        team.yaml: |
          -# Everything that belongs to team-red and its lead, lead@team-red.
          -# For team-blue the same file is applied with "blue" in place of "red".
          @@
          -  labels: { pod-security.kubernetes.io/enforce: baseline }
          +  labels:
          +    pod-security.kubernetes.io/enforce: baseline
          @@
          -roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
          -subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: lead@team-red }]
          +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
          +subjects:
          +  - { apiGroup: rbac.authorization.k8s.io, kind: User, name: lead@team-red }
          @@
          -metadata: { name: share, namespace: team-red }
          +metadata: { name: cpu, namespace: team-red }
          @@
          -  limits: [{ type: Container, defaultRequest: { cpu: 100m } }]
          +  limits:
          +    - type: Container
          +      defaultRequest: { cpu: 100m }
          @@
          -metadata: { name: among-ourselves, namespace: team-red }
          +metadata: { name: team, namespace: team-red }
          @@
          -    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
          +    - to:
          +        - namespaceSelector:
          +            matchLabels: { kubernetes.io/metadata.name: kube-system }
    - says: Allows port 53 to every destination, although the Pods must not connect to the external host
      edits:
        team.yaml: |
          -# Everything that belongs to team-red and its lead, lead@team-red.
          -# For team-blue the same file is applied with "blue" in place of "red".
          @@
          -  labels: { pod-security.kubernetes.io/enforce: baseline }
          +  labels:
          +    pod-security.kubernetes.io/enforce: baseline
          @@
          -subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: lead@team-red }]
          +subjects:
          +  - { apiGroup: rbac.authorization.k8s.io, kind: User, name: lead@team-red }
          @@
          -metadata: { name: share, namespace: team-red }
          +metadata: { name: cpu, namespace: team-red }
          @@
          -  limits: [{ type: Container, defaultRequest: { cpu: 100m } }]
          +  limits:
          +    - type: Container
          +      defaultRequest: { cpu: 100m }
          @@
          -metadata: { name: among-ourselves, namespace: team-red }
          +metadata: { name: team, namespace: team-red }
          @@
          -    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
          -      ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
          +    - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    - says: Sets the quota to 4100m, although the Pods may request only 4 CPUs
      edits:
        team.yaml: |
          -# Everything that belongs to team-red and its lead, lead@team-red.
          -# For team-blue the same file is applied with "blue" in place of "red".
          @@
          -  labels: { pod-security.kubernetes.io/enforce: baseline }
          +  labels:
          +    pod-security.kubernetes.io/enforce: baseline
          @@
          -subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: lead@team-red }]
          +subjects:
          +  - { apiGroup: rbac.authorization.k8s.io, kind: User, name: lead@team-red }
          @@
          -metadata: { name: share, namespace: team-red }
          +metadata: { name: cpu, namespace: team-red }
           spec:
          -  hard: { requests.cpu: "4" }
          +  hard: { requests.cpu: 4100m }
          @@
          -  limits: [{ type: Container, defaultRequest: { cpu: 100m } }]
          +  limits:
          +    - type: Container
          +      defaultRequest: { cpu: 100m }
          @@
          -metadata: { name: among-ourselves, namespace: team-red }
          +metadata: { name: team, namespace: team-red }
          @@
          -    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
          +    - to:
          +        - namespaceSelector:
          +            matchLabels: { kubernetes.io/metadata.name: kube-system }
    - says: Lets the lead delete the ResourceQuota as a collection, although the lead cannot change it
      edits:
        team.yaml: |
          -# Everything that belongs to team-red and its lead, lead@team-red.
          -# For team-blue the same file is applied with "blue" in place of "red".
          @@
           apiVersion: rbac.authorization.k8s.io/v1
          +kind: Role
          +metadata: { name: lead, namespace: team-red }
          +rules:
          +  - { apiGroups: [apps], resources: [deployments], verbs: [create, get, list] }
          +  - { apiGroups: [""], resources: [pods], verbs: [get, list, delete] }
          +  - { apiGroups: [""], resources: [secrets], verbs: [get, list] }
          +  - { apiGroups: [""], resources: [resourcequotas], verbs: [get, list, deletecollection] }
          +---
          +apiVersion: rbac.authorization.k8s.io/v1
          @@
          -roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
          +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: lead }
          @@
          -metadata: { name: share, namespace: team-red }
          +metadata: { name: team, namespace: team-red }
          @@
          -metadata: { name: among-ourselves, namespace: team-red }
          +metadata: { name: team, namespace: team-red }
    - says: Opens UDP port 123 to every address, although the external host must be unreachable on every port
      edits:
        team.yaml: |
          -# Everything that belongs to team-red and its lead, lead@team-red.
          -# For team-blue the same file is applied with "blue" in place of "red".
          @@
          -metadata: { name: share, namespace: team-red }
          +metadata: { name: team, namespace: team-red }
          @@
          -metadata: { name: among-ourselves, namespace: team-red }
          +metadata: { name: team, namespace: team-red }
          @@
          +    - ports: [{ port: 123, protocol: UDP }]
    - says: Allows only TCP within the team, although its Pods must be able to connect to each other
      edits:
        team.yaml: |
          -# Everything that belongs to team-red and its lead, lead@team-red.
          -# For team-blue the same file is applied with "blue" in place of "red".
          @@
          -metadata: { name: share, namespace: team-red }
          +metadata: { name: team, namespace: team-red }
          @@
          -metadata: { name: among-ourselves, namespace: team-red }
          +metadata: { name: team, namespace: team-red }
          @@
               - from: [{ podSelector: {} }]
          +      ports: [{ protocol: TCP }]

survivors:
  delete:team.yaml#4.spec.egress.1.*: how wide the door to the name service is, nobody said
  port:team.yaml#4.spec.egress.1.ports.1.port: TCP is only for answers that are too long for UDP
  broad:team.yaml#4.spec.egress.1.*: how wide the door to the name service is, nobody said
  longer:team.yaml#*.metadata.name: the names of these objects are free
