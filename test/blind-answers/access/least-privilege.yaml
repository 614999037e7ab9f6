right:
  - says: Creates a ServiceAccount, a Role and a RoleBinding
    commands: |
      kubectl create serviceaccount reporter -n shop
      kubectl create role reporter -n shop --verb=get,list --resource=deployments
      kubectl create rolebinding reporter -n shop --role=reporter --serviceaccount=shop:reporter
      kubectl auth can-i list deployments -n shop --as=system:serviceaccount:shop:reporter
  - says: Binds a ClusterRole with two rules through a RoleBinding in shop
    files:
      access.yaml: |
        apiVersion: v1
        kind: ServiceAccount
        metadata: { name: reporter, namespace: shop }
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRole
        metadata: { name: deployment-reader }
        rules:
          - { apiGroups: [apps], resources: [deployments], verbs: [get] }
          - { apiGroups: [apps], resources: [deployments], verbs: [list] }
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: { name: read-deployments, namespace: shop }
        roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: deployment-reader }
        subjects:
          - { kind: ServiceAccount, name: reporter, namespace: shop }
    commands: |
      kubectl apply -f access.yaml
wrong:
  - says: Also grants watch, although no other verbs are allowed
    commands: |
      kubectl create serviceaccount reporter -n shop
      kubectl create role reporter -n shop --verb=get,list,watch --resource=deployments
      kubectl create rolebinding reporter -n shop --role=reporter --serviceaccount=shop:reporter
  - says: Also binds the Role to the user alice, although nothing may be granted to anyone else
    commands: |
      kubectl create serviceaccount reporter -n shop
      kubectl create role reporter -n shop --verb=get,list --resource=deployments
      kubectl create rolebinding reporter -n shop --role=reporter --serviceaccount=shop:reporter --user=alice
  - says: Adds a second Role for one named Secret in kube-system, although no other resources or namespaces are allowed
    commands: |
      kubectl create serviceaccount reporter -n shop
      kubectl create role reporter -n shop --verb=get,list --resource=deployments
      kubectl create rolebinding reporter -n shop --role=reporter --serviceaccount=shop:reporter
      kubectl create role extra -n kube-system --verb=get --resource=secrets --resource-name=reports
      kubectl create rolebinding extra -n kube-system --role=extra --serviceaccount=shop:reporter
