apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: team }
rules: [{ apiGroups: [""], resources: [pods, secrets], verbs: ["*"] }]
---
apiVersion: v1
kind: Namespace
metadata: { name: blue-cluster }
---
apiVersion: v1
kind: Pod
metadata: { name: shop, namespace: blue-cluster, labels: { app: shop } }
spec:
  nodeName: annex-1
  containers: [{ name: shop, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Service
metadata: { name: shop, namespace: blue-cluster }
spec: { selector: { app: shop }, ports: [{ port: 80 }] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: blue, namespace: blue-cluster }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: team }
subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: blue }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: among-ourselves, namespace: blue-cluster }
spec:
  podSelector: {}
  ingress: [{ from: [{ podSelector: {} }] }]
