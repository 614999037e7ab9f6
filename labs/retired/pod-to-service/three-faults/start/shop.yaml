apiVersion: v1
kind: Pod
metadata:
  name: client-1
  labels: { app: client-1 }
spec:
  nodeName: worker-1
  containers:
    - name: client-1
      image: curlimages/curl:8.16.0
      command: [sleep, "100000"]
---
apiVersion: v1
kind: Pod
metadata:
  name: client-2
  labels: { app: client-2 }
spec:
  nodeName: worker-2
  containers:
    - name: client-2
      image: curlimages/curl:8.16.0
      command: [sleep, "100000"]
---
apiVersion: v1
kind: Pod
metadata:
  name: client-3
  labels: { app: client-3 }
spec:
  nodeName: worker-3
  containers:
    - name: client-3
      image: curlimages/curl:8.16.0
      command: [sleep, "100000"]
---
apiVersion: v1
kind: Pod
metadata:
  name: shop-1
  labels: { app: shop }
spec:
  nodeName: worker-1
  containers:
    - name: shop-1
      image: registry.k8s.io/serve_hostname
---
apiVersion: v1
kind: Pod
metadata:
  name: shop-2
  labels: { app: shop }
spec:
  nodeName: worker-2
  containers:
    - name: shop-2
      image: registry.k8s.io/serve_hostname
---
apiVersion: v1
kind: Pod
metadata:
  name: shop-3
  labels: { app: shop }
spec:
  nodeName: worker-3
  containers:
    - name: shop-3
      image: registry.k8s.io/serve_hostname
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  clusterIP: 10.96.0.50
  internalTrafficPolicy: Local
  selector: { app: shop }
  ports:
    - port: 80
      targetPort: 9376
