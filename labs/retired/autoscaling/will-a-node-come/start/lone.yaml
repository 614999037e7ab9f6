apiVersion: v1
kind: Pod
metadata: { name: lone }
spec:
  containers:
    - { name: app, image: vish/stress, args: [-cpus, "0.1"], resources: { requests: { cpu: 400m } } }
