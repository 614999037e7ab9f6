apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: team }
rules: [{ apiGroups: [""], resources: [pods, secrets], verbs: ["*"] }]
---
apiVersion: v1
kind: Namespace
metadata: { name: red }
---
apiVersion: v1
kind: Pod
metadata: { name: tool, namespace: red }
spec:
  nodeName: worker-1
  containers: [{ name: tool, image: "curlimages/curl:8.16.0", command: [sleep, "100000"] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: red, namespace: red }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: team }
subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: red }]
