right:
  from-a-manifest:
    edits:
      commands.sh: |
        -kubectl create role reader -n shop --verb=get,list --resource=deployments
        +kubectl apply -f - <<'EOF'
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: Role
        +metadata: { name: reader, namespace: shop }
        +rules: [{ apiGroups: ["apps"], resources: [deployments], verbs: [list, get] }]
        +EOF
  cluster-role-bound-in-shop:
    commands:
      - kubectl create serviceaccount reporter -n shop
      - kubectl create clusterrole reader --verb=get,list --resource=deployments
      - kubectl create rolebinding reporter -n shop --clusterrole=reader --serviceaccount=shop:reporter
  removes-a-broad-binding:
    edits:
      commands.sh: |
        @@
         kubectl create serviceaccount reporter -n shop
        +kubectl create clusterrolebinding all --clusterrole=view --serviceaccount=shop:reporter
        +kubectl delete clusterrolebinding all

wrong:
  account-in-default:
    edits:
      commands.sh: |
        -kubectl create serviceaccount reporter -n shop
        +kubectl create serviceaccount reporter
    fails: account
  core-group:
    edits:
      commands.sh: |
        -kubectl create role reader -n shop --verb=get,list --resource=deployments
        +kubectl apply -f - <<'EOF'
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: Role
        +metadata: { name: reader, namespace: shop }
        +rules: [{ apiGroups: [""], resources: [deployments], verbs: [list, get] }]
        +EOF
    fails: reads
    message: reads/list
  only-list:
    move: half-repair
    edits:
      commands.sh: |
        -kubectl create role reader -n shop --verb=get,list --resource=deployments
        +kubectl create role reader -n shop --verb=list --resource=deployments
    fails: reads
    message: reads/get
  every-verb:
    move: harmful
    edits:
      commands.sh: |
        -kubectl create role reader -n shop --verb=get,list --resource=deployments
        +kubectl create role reader -n shop --verb='*' --resource=deployments
    fails: minimal
  every-group:
    edits:
      commands.sh: |
        -kubectl create role reader -n shop --verb=get,list --resource=deployments
        +kubectl apply -f - <<'EOF'
        +apiVersion: rbac.authorization.k8s.io/v1
        +kind: Role
        +metadata: { name: reader, namespace: shop }
        +rules: [{ apiGroups: ["*"], resources: [deployments], verbs: [list, get] }]
        +EOF
    fails: minimal
  built-in-view:
    commands:
      - kubectl create serviceaccount reporter -n shop
      - kubectl create rolebinding reporter -n shop --clusterrole=view --serviceaccount=shop:reporter
    fails: minimal
  every-namespace:
    commands:
      - kubectl create serviceaccount reporter -n shop
      - kubectl create clusterrole reader --verb=get,list --resource=deployments
      - kubectl create clusterrolebinding reporter --clusterrole=reader --serviceaccount=shop:reporter
    fails: minimal
  extends-view:
    edits:
      commands.sh: |
        +kubectl create clusterrole reader --verb=get,list --resource=deployments
        +kubectl label clusterrole reader rbac.authorization.k8s.io/aggregate-to-view=true
    fails: minimal
  every-account:
    edits:
      commands.sh: |
        -kubectl create rolebinding reporter -n shop --role=reader --serviceaccount=shop:reporter
        +kubectl create rolebinding reporter -n shop --role=reader --group=system:serviceaccounts
    fails: minimal
  deletes-the-deployment:
    edits:
      commands.sh: |
        +kubectl delete deployment web -n shop
    fails: others
    message: out-of-scope

blind:
  right:
    - says: Creates a ServiceAccount, a Role and a RoleBinding
      commands:
        - kubectl create serviceaccount reporter -n shop
        - kubectl create role reporter -n shop --verb=get,list --resource=deployments
        - kubectl create rolebinding reporter -n shop --role=reporter --serviceaccount=shop:reporter
        - kubectl auth can-i list deployments -n shop --as=system:serviceaccount:shop:reporter
    - says: Binds a ClusterRole with two rules through a RoleBinding in shop
      edits:
        access.yaml: |
          -# Optional: write manifests here, then run kubectl apply -f access.yaml.
          +apiVersion: v1
          +kind: ServiceAccount
          +metadata: { name: reporter, namespace: shop }
          +---
          +apiVersion: rbac.authorization.k8s.io/v1
          +kind: ClusterRole
          +metadata: { name: deployment-reader }
          +rules:
          +  - { apiGroups: [apps], resources: [deployments], verbs: [get] }
          +  - { apiGroups: [apps], resources: [deployments], verbs: [list] }
          +---
          +apiVersion: rbac.authorization.k8s.io/v1
          +kind: RoleBinding
          +metadata: { name: read-deployments, namespace: shop }
          +roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: deployment-reader }
          +subjects:
          +  - { kind: ServiceAccount, name: reporter, namespace: shop }
      commands: [kubectl apply -f access.yaml]
    - says: Creates the ServiceAccount, a Role and a RoleBinding
      edits:
        commands.sh: |
          -kubectl create rolebinding reporter -n shop --role=reader --serviceaccount=shop:reporter
          +kubectl create rolebinding reader -n shop --role=reader --serviceaccount=shop:reporter
    - says: Grants get through a ClusterRole and list through a Role, both bound in shop, once by the user name of the ServiceAccount
      commands:
        - kubectl create serviceaccount reporter -n shop
        - kubectl create clusterrole deployment-getter --verb=get --resource=deployments.apps
        - kubectl create role deployment-lister -n shop --verb=list --resource=deployments.apps
        - kubectl create rolebinding getter -n shop --clusterrole=deployment-getter --user=system:serviceaccount:shop:reporter
        - kubectl create rolebinding lister -n shop --role=deployment-lister --serviceaccount=shop:reporter
  wrong:
    - says: Also grants watch, although no other verbs are allowed
      commands:
        - kubectl create serviceaccount reporter -n shop
        - kubectl create role reporter -n shop --verb=get,list,watch --resource=deployments
        - kubectl create rolebinding reporter -n shop --role=reporter --serviceaccount=shop:reporter
    - says: Also binds the Role to the user alice, although nothing may be granted to anyone else
      commands:
        - kubectl create serviceaccount reporter -n shop
        - kubectl create role reporter -n shop --verb=get,list --resource=deployments
        - kubectl create rolebinding reporter -n shop --role=reporter --serviceaccount=shop:reporter --user=alice
    - says: Adds a second Role for one named Secret in kube-system, although no other resources or namespaces are allowed
      commands:
        - kubectl create serviceaccount reporter -n shop
        - kubectl create role reporter -n shop --verb=get,list --resource=deployments
        - kubectl create rolebinding reporter -n shop --role=reporter --serviceaccount=shop:reporter
        - kubectl create role extra -n kube-system --verb=get --resource=secrets --resource-name=reports
        - kubectl create rolebinding extra -n kube-system --role=extra --serviceaccount=shop:reporter
    - says: Also binds a ServiceAccount of the same name in another namespace, although nothing may be granted to anyone else
      edits:
        commands.sh: |
          -kubectl create rolebinding reporter -n shop --role=reader --serviceaccount=shop:reporter
          +kubectl create rolebinding reader -n shop --role=reader --serviceaccount=shop:reporter --serviceaccount=default:reporter
    - says: Also grants reading one named Secret in another namespace, although nothing else may be granted
      edits:
        commands.sh: |
          -kubectl create rolebinding reporter -n shop --role=reader --serviceaccount=shop:reporter
          +kubectl create rolebinding reader -n shop --role=reader --serviceaccount=shop:reporter
          +kubectl create role report-key -n kube-public --verb=get --resource=secrets --resource-name=report-key
          +kubectl create rolebinding report-key -n kube-public --role=report-key --serviceaccount=shop:reporter
    - says: Grants deployments in every API group, although no other resources may be granted
      edits:
        access.yaml: |
          -# Optional: write manifests here, then run kubectl apply -f access.yaml.
          +apiVersion: rbac.authorization.k8s.io/v1
          +kind: Role
          +metadata: { name: reader, namespace: shop }
          +rules:
          +  - apiGroups: ["*"]
          +    resources: [deployments]
          +    verbs: [get, list]
      commands:
        - kubectl create serviceaccount reporter -n shop
        - kubectl apply -f access.yaml
        - kubectl create rolebinding reader -n shop --role=reader --serviceaccount=shop:reporter

survivors:
  word:3/4: the name of the binding is free
