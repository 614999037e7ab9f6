apiVersion: v1
kind: Pod
metadata: { name: visitor-a }
spec:
  nodeSelector: { pair: a }
  terminationGracePeriodSeconds: 0
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      resources: { requests: { cpu: 100m } }
---
apiVersion: v1
kind: Pod
metadata: { name: visitor-b }
spec:
  nodeSelector: { pair: b }
  terminationGracePeriodSeconds: 0
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      resources: { requests: { cpu: 100m } }
---
apiVersion: v1
kind: Pod
metadata: { name: visitor-c }
spec:
  nodeSelector: { pair: c }
  terminationGracePeriodSeconds: 0
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      resources: { requests: { cpu: 100m } }
---
apiVersion: v1
kind: Pod
metadata: { name: visitor-d }
spec:
  nodeSelector: { pair: d }
  terminationGracePeriodSeconds: 0
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      resources: { requests: { cpu: 100m } }
