apiVersion: apps/v1
kind: Deployment
metadata: { name: one }
spec:
  selector: { matchLabels: { app: one } }
  template:
    metadata: { labels: { app: one } }
    spec:
      containers:
        - { name: app, image: vish/stress, args: [-cpus, "0.1"], resources: { requests: { cpu: 1200m } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: two }
spec:
  selector: { matchLabels: { app: two } }
  template:
    metadata: { labels: { app: two } }
    spec:
      containers:
        - { name: app, image: vish/stress, args: [-cpus, "0.1"], resources: { requests: { cpu: 1200m } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: three }
spec:
  selector: { matchLabels: { app: three } }
  template:
    metadata: { labels: { app: three } }
    spec:
      containers:
        - { name: app, image: vish/stress, args: [-cpus, "0.1"], resources: { requests: { cpu: 1200m } } }
