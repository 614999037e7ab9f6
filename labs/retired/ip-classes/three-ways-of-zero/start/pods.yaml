apiVersion: v1
kind: Pod
metadata:
  name: server
spec:
  containers:
    - name: web
      image: nginx:1.27
    - name: side
      image: busybox
      command: [sleep, "3600"]
---
apiVersion: v1
kind: Pod
metadata:
  name: other
spec:
  containers:
    - name: side
      image: busybox
      command: [sleep, "3600"]
