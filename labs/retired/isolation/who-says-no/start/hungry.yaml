apiVersion: v1
kind: Pod
metadata: { name: hungry, namespace: kube-public }
spec:
  containers:
    - name: hungry
      image: workbook.example/leaker:1.0
      resources: { limits: { memory: 20Mi } }
