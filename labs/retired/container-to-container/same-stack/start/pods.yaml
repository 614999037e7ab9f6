apiVersion: v1
kind: Pod
metadata:
  name: pair
spec:
  containers:
    - name: app
      image: registry.k8s.io/e2e-test-images/agnhost:2.53
      args: [netexec, --http-port=8080]
    - name: sidecar
      image: curlimages/curl
      command: [sleep, "3600"]
---
apiVersion: v1
kind: Pod
metadata:
  name: other
spec:
  containers:
    - name: client
      image: curlimages/curl
      command: [sleep, "3600"]
