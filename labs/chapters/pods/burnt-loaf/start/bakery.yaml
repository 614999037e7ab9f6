apiVersion: apps/v1
kind: StatefulSet
metadata: { name: bakery }
spec:
  selector: { matchLabels: { app: bakery } }
  template:
    metadata: { labels: { app: bakery } }
    spec:
      volumes:
        - { name: tray, emptyDir: {} }
      containers:
        - name: shop
          image: workbook.example/bakery-shop:1.0
          volumeMounts:
            - { name: tray, mountPath: /shelf }
        - name: baker
          image: workbook.example/baker:1.0
          volumeMounts:
            - { name: tray, mountPath: /oven }
