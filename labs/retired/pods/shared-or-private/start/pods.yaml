apiVersion: v1
kind: Pod
metadata:
  name: pair
spec:
  containers:
    - name: app
      image: nginx:1.27
      volumeMounts:
        - { name: data, mountPath: /data }
    - name: side
      image: busybox
      command: [sleep, "3600"]
  volumes:
    - name: data
      emptyDir: {}
---
apiVersion: v1
kind: Pod
metadata:
  name: other
spec:
  containers:
    - name: app
      image: busybox
      command: [sleep, "3600"]
