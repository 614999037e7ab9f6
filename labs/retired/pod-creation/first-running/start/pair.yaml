apiVersion: v1
kind: Pod
metadata:
  name: pair
spec:
  containers:
    - name: light
      image: nginx:1.27
    - name: heavy
      image: workbook.example/heavy-app:1.0
