apiVersion: apps/v1
kind: ReplicaSet
metadata: { name: herd }
spec:
  replicas: 3
  selector: { matchLabels: { app: herd } }
  template:
    metadata: { labels: { app: herd } }
    spec:
      containers:
        - name: app
          image: workbook.example/web-app:1.0
