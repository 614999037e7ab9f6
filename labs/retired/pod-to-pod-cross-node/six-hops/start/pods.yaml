apiVersion: v1
kind: Pod
metadata:
  name: a
spec:
  nodeSelector: { kubernetes.io/hostname: worker-1 }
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
  nodeSelector: { kubernetes.io/hostname: worker-2 }
  containers:
    - name: box
      image: busybox
      command: [sleep, "3600"]
