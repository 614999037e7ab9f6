apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata:
  name: kata
handler: kata
---
apiVersion: v1
kind: Pod
metadata:
  name: ordinary
spec:
  nodeSelector: { kubernetes.io/hostname: worker-1 }
  containers:
    - name: web
      image: nginx:1.27
---
apiVersion: v1
kind: Pod
metadata:
  name: sandboxed
spec:
  runtimeClassName: kata
  nodeSelector: { kubernetes.io/hostname: worker-1 }
  containers:
    - name: web
      image: httpd:2.4
---
apiVersion: v1
kind: Pod
metadata:
  name: elsewhere
spec:
  nodeSelector: { kubernetes.io/hostname: worker-2 }
  containers:
    - name: web
      image: hashicorp/http-echo:1.0
