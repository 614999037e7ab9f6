apiVersion: v1
kind: Pod
metadata: { name: good, namespace: full }
spec:
  containers: [{ name: app, image: workbook.example/web-app:1.0 }]
