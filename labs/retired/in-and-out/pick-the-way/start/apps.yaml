apiVersion: v1
kind: Pod
metadata: { name: tea, labels: { app: tea } }
spec:
  containers:
    - { name: app, image: "hashicorp/http-echo:1.0", args: ["-text=tea"] }
---
apiVersion: v1
kind: Pod
metadata: { name: coffee, labels: { app: coffee } }
spec:
  containers:
    - { name: app, image: "hashicorp/http-echo:1.0", args: ["-text=coffee"] }
---
apiVersion: v1
kind: Pod
metadata: { name: db, labels: { app: db } }
spec:
  containers: [{ name: db, image: workbook.example/tcp-server:1.0 }]
---
apiVersion: v1
kind: Pod
metadata: { name: client }
spec:
  containers: [{ name: client, image: "curlimages/curl:8.16.0", command: [sleep, "100000"] }]
