# Each of these applications keeps two CPUs busy.
apiVersion: apps/v1
kind: Deployment
metadata: { name: render }
spec:
  replicas: 1
  selector: { matchLabels: { app: render } }
  template:
    metadata: { labels: { app: render } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: app
          image: vish/stress
          args: [-cpus, "2"]
          resources: { requests: { cpu: 400m } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: encode }
spec:
  replicas: 1
  selector: { matchLabels: { app: encode } }
  template:
    metadata: { labels: { app: encode } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: app
          image: vish/stress
          args: [-cpus, "2"]
          resources: { requests: { cpu: 400m } }
