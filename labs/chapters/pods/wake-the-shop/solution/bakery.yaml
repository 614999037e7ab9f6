apiVersion: v1
kind: Pod
metadata: { name: bakery }
spec:
  shareProcessNamespace: true
  containers:
    - name: shop
      image: nginx:1.27
    - name: baker
      image: workbook.example/baker:1.0
      command:
        - sh
        - -c
        - |
          while sleep 4; do
            pkill -HUP nginx
          done
