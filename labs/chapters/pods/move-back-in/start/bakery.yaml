apiVersion: v1
kind: Pod
metadata: { name: bakery }
spec:
  containers:
    - name: shop
      env: [{ name: SHELF, value: /shelf/baker }]
      image: workbook.example/bakery-shop:1.0
    - name: baker
      image: workbook.example/baker:1.0
      command:
        - sh
        - -c
        - |
          for dir in /tmp /dev/shm /run; do
            mkdir -p $dir/$(hostname)
            echo fresh > $dir/$(hostname)/bread
          done
          sleep 1d
