apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
    spec:
      terminationGracePeriodSeconds: 1
      volumes:
        - name: data
          emptyDir: {}
      containers:
        - name: app
          image: nginx
          volumeMounts:
            - { name: data, mountPath: /data }
        - name: sidecar
          image: busybox
          command: [sleep, "100000"]
          volumeMounts:
            - { name: data, mountPath: /data }
