apiVersion: v1
kind: Pod
metadata: { name: guest-of-default-scheduler }
spec:
  schedulerName: default-scheduler
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      resources: { requests: { cpu: 100m } }
---
apiVersion: v1
kind: Pod
metadata: { name: guest-of-my-scheduler }
spec:
  schedulerName: my-scheduler
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      resources: { requests: { cpu: 100m } }
