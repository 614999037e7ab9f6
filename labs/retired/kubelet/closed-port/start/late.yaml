apiVersion: v1
kind: Pod
metadata: { name: late }
spec:
  containers: [{ name: app, image: workbook.example/web-app:1.0 }]
