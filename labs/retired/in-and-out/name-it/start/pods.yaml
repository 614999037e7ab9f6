apiVersion: v1
kind: Pod
metadata: { name: pay, labels: { app: pay } }
spec:
  containers: [{ name: pay, image: registry.k8s.io/serve_hostname }]
---
apiVersion: v1
kind: Pod
metadata: { name: play, labels: { app: play } }
spec:
  containers: [{ name: play, image: registry.k8s.io/serve_hostname }]
---
apiVersion: v1
kind: Pod
metadata: { name: shop, labels: { app: shop } }
spec:
  containers: [{ name: shop, image: registry.k8s.io/serve_hostname }]
---
apiVersion: v1
kind: Pod
metadata: { name: client }
spec:
  containers: [{ name: client, image: busybox, command: [sleep, "100000"] }]
