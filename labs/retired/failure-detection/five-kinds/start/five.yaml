apiVersion: apps/v1
kind: Deployment
metadata: { name: deployment }
spec:
  replicas: 1
  selector: { matchLabels: { app: deployment } }
  template:
    metadata: { labels: { app: deployment } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - { name: app, image: "workbook.example/web-app:1.0" }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: stateful-set }
spec:
  serviceName: stateful-set
  replicas: 1
  selector: { matchLabels: { app: stateful-set } }
  template:
    metadata: { labels: { app: stateful-set } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - { name: app, image: "workbook.example/web-app:1.0" }
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: daemon-set }
spec:
  selector: { matchLabels: { app: daemon-set } }
  template:
    metadata: { labels: { app: daemon-set } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - { name: app, image: "workbook.example/web-app:1.0" }
---
apiVersion: batch/v1
kind: Job
metadata: { name: job }
spec:
  template:
    metadata: { labels: { app: job } }
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
        - { name: app, image: "workbook.example/web-app:1.0" }
---
apiVersion: v1
kind: Pod
metadata: { name: bare, labels: { app: bare } }
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - { name: app, image: "workbook.example/web-app:1.0" }
