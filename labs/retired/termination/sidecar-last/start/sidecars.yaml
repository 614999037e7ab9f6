apiVersion: v1
kind: Pod
metadata:
  name: calm
spec:
  terminationGracePeriodSeconds: 30
  initContainers:
    - name: proxy
      image: workbook.example/web-app:1.0
      restartPolicy: Always
      env: [{ name: PORT, value: "8081" }, { name: DRAIN_SECONDS, value: "5" }]
    - name: logger
      image: workbook.example/web-app:1.0
      restartPolicy: Always
      env: [{ name: PORT, value: "8082" }, { name: DRAIN_SECONDS, value: "5" }]
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      env: [{ name: DRAIN_SECONDS, value: "4" }]
---
apiVersion: v1
kind: Pod
metadata:
  name: late
spec:
  terminationGracePeriodSeconds: 30
  initContainers:
    - name: proxy
      image: workbook.example/web-app:1.0
      restartPolicy: Always
      env: [{ name: PORT, value: "8081" }, { name: DRAIN_SECONDS, value: "5" }]
    - name: logger
      image: workbook.example/web-app:1.0
      restartPolicy: Always
      env: [{ name: PORT, value: "8082" }, { name: DRAIN_SECONDS, value: "5" }]
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      env: [{ name: DRAIN_SECONDS, value: "29" }]
