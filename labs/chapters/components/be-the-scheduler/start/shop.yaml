apiVersion: v1
kind: Pod
metadata:
  name: shop
  labels: { app: shop }
spec:
  nodeName: null
  containers:
    - name: shop
      image: nginx:1.27
      resources:
        requests: { cpu: 2 }
