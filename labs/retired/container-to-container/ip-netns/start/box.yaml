apiVersion: v1
kind: Pod
metadata:
  name: box
spec:
  containers:
    - name: box
      image: busybox
      command: [sleep, "3600"]
