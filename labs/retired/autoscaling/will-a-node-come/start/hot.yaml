apiVersion: apps/v1
kind: Deployment
metadata: { name: four }
spec:
  selector: { matchLabels: { app: four } }
  template:
    metadata: { labels: { app: four } }
    spec:
      containers:
        - { name: app, image: vish/stress, args: [-cpus, "2"], resources: { requests: { cpu: 1200m } } }
