apiVersion: v1
kind: Pod
metadata: { name: bakery }
spec:
  containers:
    - name: shop
      image: workbook.example/bakery-shop:1.0
      env: [{ name: SHELF, value: /dev/shm }]
    - name: baker
      image: workbook.example/baker:1.0
      env: [{ name: OVEN, value: /dev/shm }]
