apiVersion: v1
kind: Pod
metadata:
  name: hang
spec:
  terminationGracePeriodSeconds: 5
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      env:
        - name: START_SECONDS
          value: "2"
      livenessProbe:
        httpGet: { path: /healthz, port: 8080 }
---
apiVersion: v1
kind: Pod
metadata:
  name: unready
spec:
  terminationGracePeriodSeconds: 5
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      env:
        - name: START_SECONDS
          value: "2"
      readinessProbe:
        httpGet: { path: /ready, port: 8080 }
        periodSeconds: 5
        failureThreshold: 3
---
apiVersion: v1
kind: Pod
metadata:
  name: delay
spec:
  terminationGracePeriodSeconds: 5
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      env:
        - name: START_SECONDS
          value: "2"
      livenessProbe:
        httpGet: { path: /healthz, port: 8080 }
        initialDelaySeconds: 30
        periodSeconds: 5
        timeoutSeconds: 2
        failureThreshold: 3
---
apiVersion: v1
kind: Pod
metadata:
  name: slow-start
spec:
  terminationGracePeriodSeconds: 5
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      env:
        - name: START_SECONDS
          value: "42"
      startupProbe:
        httpGet: { path: /healthz, port: 8080 }
        periodSeconds: 10
        failureThreshold: 30
---
apiVersion: v1
kind: Pod
metadata:
  name: delayed-ready
spec:
  terminationGracePeriodSeconds: 5
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      env:
        - name: START_SECONDS
          value: "3"
      readinessProbe:
        httpGet: { path: /ready, port: 8080 }
        initialDelaySeconds: 20
        periodSeconds: 10
---
apiVersion: v1
kind: Pod
metadata:
  name: budget
spec:
  terminationGracePeriodSeconds: 5
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      env:
        - name: START_SECONDS
          value: "300"
      startupProbe:
        httpGet: { path: /healthz, port: 8080 }
        periodSeconds: 5
        failureThreshold: 6
