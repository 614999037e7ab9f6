apiVersion: v1
kind: Pod
metadata:
  name: app
spec:
  terminationGracePeriodSeconds: 30
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      command:
        - sh
        - -c
        - |
          echo "starting"
          web-app
          echo "ended with $?"
      env:
        - name: DRAIN_SECONDS
          value: "4"
