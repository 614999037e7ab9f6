apiVersion: v1
kind: Pod
metadata:
  name: api
  namespace: shop
  labels: { app: api, tier: back }
spec:
  containers:
    - name: api
      image: workbook.example/web-app:1.0
      env:
        - { name: GREETING, value: hello }
        - { name: COLOUR, value: green }
      ports:
        - { name: http, containerPort: 8080 }
      resources:
        requests: { cpu: 100m, memory: 64Mi }
        limits: { cpu: 500m, memory: 128Mi }
      volumeMounts:
        - { name: cache, mountPath: /cache }
  volumes:
    - name: cache
      emptyDir: {}
