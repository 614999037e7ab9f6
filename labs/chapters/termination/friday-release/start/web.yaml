apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 3
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: workbook.example/web-app:1.0
          
          lifecycle: { preStop: { sleep: { seconds: 1 } } }
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 2 }
