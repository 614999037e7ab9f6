apiVersion: v1
kind: Pod
metadata: { name: bakery }
spec:
  volumes:
    - { name: tray, emptyDir: {} }
  containers:
    - name: shop
      image: workbook.example/bakery-shop:1.0
      volumeMounts:
        
    - name: baker
      image: workbook.example/baker:1.0
      volumeMounts:
        - { name: tray, mountPath: /oven }
