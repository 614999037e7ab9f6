apiVersion: apps/v1
kind: Deployment
metadata: { name: archive }
spec:
  replicas: 2
  selector: { matchLabels: { app: archive } }
  template:
    metadata: { labels: { app: archive } }
    spec:
      containers:
        - name: app
          image: workbook.example/web-app:1.0
          resources: { requests: { cpu: 800m } }
