right:
  - says: Moves admin and its probe to port 8081
    files:
      office.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: office
          labels: { app: office }
        spec:
          containers:
            - name: shop
              image: workbook.example/web-app:1.0
              env:
                - { name: START_SECONDS, value: "0" }
                - { name: PORT, value: "8080" }
              readinessProbe:
                httpGet: { path: /ready, port: 8080 }
                periodSeconds: 2
            - name: admin
              image: workbook.example/web-app:1.0
              env:
                - { name: START_SECONDS, value: "1" }
                - { name: PORT, value: "8081" }
              readinessProbe:
                httpGet: { path: /ready, port: 8081 }
                periodSeconds: 2
  - says: Moves admin to port 8081 and probes named ports at another period
    files:
      office.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: office
          labels: { app: office }
        spec:
          containers:
            - name: shop
              image: workbook.example/web-app:1.0
              env:
                - { name: START_SECONDS, value: "0" }
                - { name: PORT, value: "8080" }
              readinessProbe:
                httpGet: { path: /ready, port: shop }
                periodSeconds: 3
              ports: [{ name: shop, containerPort: 8080 }]
            - name: admin
              image: workbook.example/web-app:1.0
              env:
                - { name: START_SECONDS, value: "1" }
                - { name: PORT, value: "8081" }
              readinessProbe:
                httpGet: { path: /healthz, port: admin }
                periodSeconds: 3
                failureThreshold: 2
              ports: [{ name: admin, containerPort: 8081 }]
wrong:
  - says: Leaves the probe of admin on port 8080, although it must fail when admin hangs
    files:
      office.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: office
          labels: { app: office }
        spec:
          containers:
            - name: shop
              image: workbook.example/web-app:1.0
              env:
                - { name: START_SECONDS, value: "0" }
                - { name: PORT, value: "8080" }
              readinessProbe:
                httpGet: { path: /ready, port: 8080 }
                periodSeconds: 2
            - name: admin
              image: workbook.example/web-app:1.0
              env:
                - { name: START_SECONDS, value: "1" }
                - { name: PORT, value: "8081" }
              readinessProbe:
                httpGet: { path: /ready, port: 8080 }
                periodSeconds: 2
  - says: Probes admin with tcpSocket, although the probe must fail when admin hangs
    files:
      office.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: office
          labels: { app: office }
        spec:
          containers:
            - name: shop
              image: workbook.example/web-app:1.0
              env:
                - { name: START_SECONDS, value: "0" }
                - { name: PORT, value: "8080" }
              readinessProbe:
                httpGet: { path: /ready, port: 8080 }
                periodSeconds: 2
            - name: admin
              image: workbook.example/web-app:1.0
              env:
                - { name: START_SECONDS, value: "1" }
                - { name: PORT, value: "8081" }
              readinessProbe:
                tcpSocket: { port: 8081 }
                periodSeconds: 2
  - says: Swaps the ports of the two servers, although the Service must lead to shop on 8080 and admin on 8081
    files:
      office.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: office
          labels: { app: office }
        spec:
          containers:
            - name: shop
              image: workbook.example/web-app:1.0
              env:
                - { name: START_SECONDS, value: "0" }
                - { name: PORT, value: "8081" }
              readinessProbe:
                httpGet: { path: /ready, port: 8081 }
                periodSeconds: 2
            - name: admin
              image: workbook.example/web-app:1.0
              env:
                - { name: START_SECONDS, value: "1" }
                - { name: PORT, value: "8080" }
              readinessProbe:
                httpGet: { path: /ready, port: 8080 }
                periodSeconds: 2
