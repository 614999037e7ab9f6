apiVersion: v1
kind: Pod
metadata: { name: app }
spec:
  containers:
    - name: app
      image: workbook.example/web-app:1.0
      volumeMounts:
        - { name: cache, mountPath: /cache }
  volumes:
    - name: cache
      persistentVolumeClaim: { claimName: cache }
