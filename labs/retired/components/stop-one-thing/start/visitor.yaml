apiVersion: v1
kind: Pod
metadata: { name: visitor }
spec:
  containers:
    - name: visitor
      image: workbook.example/web-app:1.0
