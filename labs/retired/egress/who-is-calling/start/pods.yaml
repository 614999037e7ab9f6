apiVersion: v1
kind: Pod
metadata:
  name: red
spec:
  nodeName: worker-1
  containers:
    - name: red
      image: curlimages/curl:8.16.0
      command: [sleep, "100000"]
---
apiVersion: v1
kind: Pod
metadata:
  name: green
spec:
  nodeName: worker-2
  containers:
    - name: green
      image: curlimages/curl:8.16.0
      command: [sleep, "100000"]
---
apiVersion: v1
kind: Pod
metadata:
  name: blue
spec:
  nodeName: worker-3
  containers:
    - name: blue
      image: curlimages/curl:8.16.0
      command: [sleep, "100000"]
---
apiVersion: v1
kind: Pod
metadata:
  name: white
spec:
  nodeName: worker-4
  containers:
    - name: white
      image: curlimages/curl:8.16.0
      command: [sleep, "100000"]
---
apiVersion: v1
kind: Pod
metadata:
  name: agent
spec:
  nodeName: worker-1
  hostNetwork: true
  containers:
    - name: agent
      image: curlimages/curl:8.16.0
      command: [sleep, "100000"]
