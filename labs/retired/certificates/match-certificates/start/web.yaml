apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  containers: [{ name: web, image: "busybox:1.36", command: [sleep, "100000"] }]
