apiVersion: v1
kind: Pod
metadata:
  name: queue
  labels: { app: queue }
spec:
  containers:
    - name: queue
      image: nginx:1.27
      command: [sh, -c, "echo '{\"waiting\": 0}' > /usr/share/nginx/html/state.json; exec nginx -g 'daemon off;'"]
---
apiVersion: v1
kind: Service
metadata:
  name: queue
spec:
  selector: { app: queue }
  ports:
    - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: worker
spec:
  selector:
    matchLabels: { app: worker }
  template:
    metadata:
      labels: { app: worker }
    spec:
      terminationGracePeriodSeconds: 5
      containers:
        - name: worker
          image: workbook.example/queue-worker:1.0
          resources:
            requests: { cpu: 100m }
