apiVersion: v1
kind: Pod
metadata:
  name: client
spec:
  nodeName: worker-1
  containers:
    - name: client
      image: curlimages/curl:8.16.0
      command: [sleep, "100000"]
