apiVersion: v1
kind: Namespace
metadata: { name: blue-namespace }
---
apiVersion: v1
kind: Pod
metadata: { name: shop, namespace: blue-namespace, labels: { app: shop } }
spec:
  nodeName: worker-1
  containers: [{ name: shop, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Service
metadata: { name: shop, namespace: blue-namespace }
spec: { selector: { app: shop }, ports: [{ port: 80 }] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: blue, namespace: blue-namespace }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: team }
subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: blue }]
---
apiVersion: v1
kind: Namespace
metadata: { name: blue-policy }
---
apiVersion: v1
kind: Pod
metadata: { name: shop, namespace: blue-policy, labels: { app: shop } }
spec:
  nodeName: worker-1
  containers: [{ name: shop, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Service
metadata: { name: shop, namespace: blue-policy }
spec: { selector: { app: shop }, ports: [{ port: 80 }] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: blue, namespace: blue-policy }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: team }
subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: blue }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: among-ourselves, namespace: blue-policy }
spec:
  podSelector: {}
  ingress: [{ from: [{ podSelector: {} }] }]
---
apiVersion: v1
kind: Namespace
metadata: { name: blue-machine }
---
apiVersion: v1
kind: Pod
metadata: { name: shop, namespace: blue-machine, labels: { app: shop } }
spec:
  nodeName: worker-2
  containers: [{ name: shop, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Service
metadata: { name: shop, namespace: blue-machine }
spec: { selector: { app: shop }, ports: [{ port: 80 }] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: blue, namespace: blue-machine }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: team }
subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: blue }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: among-ourselves, namespace: blue-machine }
spec:
  podSelector: {}
  ingress: [{ from: [{ podSelector: {} }] }]
