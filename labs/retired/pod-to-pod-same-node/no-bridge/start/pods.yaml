apiVersion: v1
kind: Pod
metadata:
  name: a
spec:
  containers:
    - name: box
      image: busybox
      command: [sleep, "3600"]
---
apiVersion: v1
kind: Pod
metadata:
  name: b
spec:
  containers:
    - name: box
      image: busybox
      command: [sleep, "3600"]
