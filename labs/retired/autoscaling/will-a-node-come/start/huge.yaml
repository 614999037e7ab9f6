apiVersion: apps/v1
kind: Deployment
metadata: { name: four }
spec:
  selector: { matchLabels: { app: four } }
  template:
    metadata: { labels: { app: four } }
    spec:
      containers:
        - { name: app, image: vish/stress, args: [-cpus, "0.1"], resources: { requests: { cpu: 1200m } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: new }
spec:
  selector: { matchLabels: { app: new } }
  template:
    metadata: { labels: { app: new } }
    spec:
      containers:
        - { name: app, image: vish/stress, args: [-cpus, "0.1"], resources: { requests: { cpu: "3" } } }
