apiVersion: v1
kind: Pod
metadata: { name: vault, labels: { app: vault } }
spec:
  containers: [{ name: vault, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Pod
metadata: { name: guest, labels: { app: guest } }
spec:
  containers: [{ name: guest, image: "curlimages/curl:8.16.0", command: [sleep, "100000"] }]
