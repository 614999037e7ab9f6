apiVersion: apps/v1
kind: Deployment
metadata: { name: busy }
spec:
  replicas: 3
  selector: { matchLabels: { app: busy } }
  template:
    metadata: { labels: { app: busy } }
    spec:
      containers:
        - { name: app, image: vish/stress, args: [-cpus, "0.07"], resources: { requests: { cpu: 100m } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: nearly }
spec:
  replicas: 3
  selector: { matchLabels: { app: nearly } }
  template:
    metadata: { labels: { app: nearly } }
    spec:
      containers:
        - { name: app, image: vish/stress, args: [-cpus, "0.054"], resources: { requests: { cpu: 100m } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: limited }
spec:
  replicas: 2
  selector: { matchLabels: { app: limited } }
  template:
    metadata: { labels: { app: limited } }
    spec:
      containers:
        - { name: app, image: vish/stress, args: [-cpus, "0.2"], resources: { requests: { cpu: 250m }, limits: { cpu: "1" } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: two-metrics }
spec:
  replicas: 2
  selector: { matchLabels: { app: two-metrics } }
  template:
    metadata: { labels: { app: two-metrics } }
    spec:
      containers:
        - { name: app, image: vish/stress, args: [-cpus, "0.05"], resources: { requests: { cpu: 100m, memory: 50Mi } }, env: [{ name: MEMORY_MB, value: "60" }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: capped }
spec:
  replicas: 3
  selector: { matchLabels: { app: capped } }
  template:
    metadata: { labels: { app: capped } }
    spec:
      containers:
        - { name: app, image: vish/stress, args: [-cpus, "0.1"], resources: { requests: { cpu: 100m } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: careful }
spec:
  replicas: 3
  selector: { matchLabels: { app: careful } }
  template:
    metadata: { labels: { app: careful } }
    spec:
      containers:
        - { name: app, image: vish/stress, args: [-cpus, "0.1"], resources: { requests: { cpu: 100m } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: idle }
spec:
  replicas: 3
  selector: { matchLabels: { app: idle } }
  template:
    metadata: { labels: { app: idle } }
    spec:
      containers:
        - { name: app, image: vish/stress, args: [-cpus, "0.01"], resources: { requests: { cpu: 100m } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: idle-hasty }
spec:
  replicas: 3
  selector: { matchLabels: { app: idle-hasty } }
  template:
    metadata: { labels: { app: idle-hasty } }
    spec:
      containers:
        - { name: app, image: vish/stress, args: [-cpus, "0.01"], resources: { requests: { cpu: 100m } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: no-requests }
spec:
  replicas: 2
  selector: { matchLabels: { app: no-requests } }
  template:
    metadata: { labels: { app: no-requests } }
    spec:
      containers:
        - { name: app, image: vish/stress, args: [-cpus, "0.2"], resources: {  } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: one-waits }
spec:
  replicas: 2
  selector: { matchLabels: { app: one-waits } }
  template:
    metadata: { labels: { app: one-waits } }
    spec:
      containers:
        - { name: app, image: vish/stress, args: [-cpus, "0.1"], resources: { requests: { cpu: 100m } }, ports: [{ containerPort: 9000, hostPort: 9000 }] }
