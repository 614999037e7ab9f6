apiVersion: v1
kind: Pod
metadata:
  name: tidy
spec:
  terminationGracePeriodSeconds: 30
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      env:
        - name: DRAIN_SECONDS
          value: "5"
---
apiVersion: v1
kind: Pod
metadata:
  name: hook
spec:
  terminationGracePeriodSeconds: 30
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      env:
        - name: DRAIN_SECONDS
          value: "5"
      lifecycle:
        preStop:
          exec: { command: [sleep, "20"] }
---
apiVersion: v1
kind: Pod
metadata:
  name: hook-and-slow
spec:
  terminationGracePeriodSeconds: 30
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      env:
        - name: DRAIN_SECONDS
          value: "15"
      lifecycle:
        preStop:
          exec: { command: [sleep, "20"] }
---
apiVersion: v1
kind: Pod
metadata:
  name: long-hook
spec:
  terminationGracePeriodSeconds: 30
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      env:
        - name: DRAIN_SECONDS
          value: "5"
      lifecycle:
        preStop:
          exec: { command: [sleep, "35"] }
---
apiVersion: v1
kind: Pod
metadata:
  name: deaf
spec:
  terminationGracePeriodSeconds: 30
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      env:
        - name: IGNORE_SIGNALS
          value: "TERM"
---
apiVersion: v1
kind: Pod
metadata:
  name: forced
spec:
  terminationGracePeriodSeconds: 30
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      env:
        - name: IGNORE_SIGNALS
          value: "TERM"
