apiVersion: v1
kind: Pod
metadata: { name: reserved }
spec:
  nodeName: b1
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      resources: { requests: { cpu: "1" } }
---
apiVersion: v1
kind: Pod
metadata: { name: modest }
spec:
  nodeName: c1
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      resources: { requests: {} }
---
apiVersion: v1
kind: Pod
metadata: { name: hungry }
spec:
  nodeName: d1
  containers:
    - name: app
      image: workbook.example/leaker:1.0
      resources: { requests: { memory: 512Mi } }
---
apiVersion: v1
kind: Pod
metadata: { name: frugal }
spec:
  nodeName: d2
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      resources: { requests: { memory: 512Mi } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: filler }
spec:
  replicas: 0
  selector: { matchLabels: { app: filler } }
  template:
    metadata: { labels: { app: filler } }
    spec:
      nodeName: a2
      containers:
        - name: app
          image: workbook.example/web-app:1.0
          resources: { requests: { cpu: "1" } }
