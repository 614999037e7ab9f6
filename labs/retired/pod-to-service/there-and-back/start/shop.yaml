apiVersion: v1
kind: Pod
metadata:
  name: client
  labels: { app: client }
spec:
  nodeName: worker-1
  containers:
    - name: client
      image: curlimages/curl:8.16.0
      command: [sleep, "100000"]
---
apiVersion: v1
kind: Pod
metadata:
  name: shop
  labels: { app: shop }
spec:
  nodeName: worker-2
  containers:
    - name: shop
      image: registry.k8s.io/serve_hostname
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  clusterIP: 10.96.0.50
  selector: { app: shop }
  ports:
    - port: 80
      targetPort: 9376
