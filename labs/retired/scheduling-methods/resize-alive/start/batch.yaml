apiVersion: apps/v1
kind: Deployment
metadata: { name: batch }
spec:
  selector: { matchLabels: { app: batch } }
  template:
    metadata: { labels: { app: batch } }
    spec:
      containers:
        - name: app
          image: workbook.example/web-app:1.0
          resources: { requests: { cpu: 1200m } }
