apiVersion: v1
kind: Pod
metadata: { name: bad }
spec:
  restartPolicy: Sometimes
  containers: [{ name: app, image: workbook.example/web-app:1.0 }]
