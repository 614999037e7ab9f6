right:
  - says: Sets the name, namespace, image and variable
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: cache
          namespace: shop
        spec:
          containers:
            - name: main
              image: redis:7.4
              env:
                - name: TEAM
                  value: checkout
  - says: Adds a label, a port, resources and a second variable, and spells out the registry
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: cache
          namespace: shop
          labels: { app: cache }
        spec:
          containers:
            - name: redis
              image: docker.io/library/redis:7.4
              env:
                - { name: TZ, value: UTC }
                - name: TEAM
                  value: checkout
              ports: [{ containerPort: 6379 }]
              resources:
                requests: { cpu: 50m, memory: 64Mi }
wrong:
  - says: Omits the namespace, although the Pod must be in shop
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: cache
        spec:
          containers:
            - name: main
              image: redis:7.4
              env:
                - name: TEAM
                  value: checkout
  - says: Adds a second container, although the Pod must have one
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: cache
          namespace: shop
        spec:
          containers:
            - name: main
              image: redis:7.4
              env:
                - name: TEAM
                  value: checkout
            - name: web
              image: nginx:1.27
  - says: Overrides TEAM with a second entry, although its value must be checkout
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: cache
          namespace: shop
        spec:
          containers:
            - name: main
              image: redis:7.4
              env:
                - name: TEAM
                  value: checkout
                - name: TEAM
                  value: payments
