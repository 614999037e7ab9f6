apiVersion: v1
kind: Pod
metadata:
  name: stranger
spec:
  runtimeClassName: kata
  containers:
    - name: shell
      image: busybox
      command: [sleep, "3600"]
      resources:
        limits: { memory: 64Mi }
