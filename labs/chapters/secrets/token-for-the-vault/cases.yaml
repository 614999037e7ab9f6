right:
  fifteen-minutes:
    edits:
      shop.yaml: |
        -                  expirationSeconds: 600
        +                  expirationSeconds: 900
  on-the-account:
    edits:
      shop.yaml: |
        -      automountServiceAccountToken: false
    commands:
      - kubectl patch serviceaccount shop -p '{"automountServiceAccountToken":false}'
      - kubectl apply -f shop.yaml
      - kubectl delete secret shop-token
  revokes-first:
    commands: [kubectl delete secret shop-token, kubectl apply -f shop.yaml]
wrong:
  keeps-the-sub-path:
    edits:
      shop.yaml: |
        -              mountPath: /etc/identity
        +              mountPath: /etc/identity/token
        +              subPath: token
    fails: accepted
    message: accepted/later
  no-audience:
    edits:
      shop.yaml: |
        -                  audience: vault
    fails: accepted
  default-lifetime:
    edits:
      shop.yaml: |
        -                  expirationSeconds: 600
    fails: limited
  default-account:
    edits:
      shop.yaml: |
        -      serviceAccountName: shop
        +      serviceAccountName: default
    fails: accepted
  keeps-the-api-token:
    edits:
      shop.yaml: |
        -      automountServiceAccountToken: false
    fails: no-api-token
  keeps-the-secret:
    commands: [kubectl apply -f shop.yaml]
    fails: revoked
  names-the-api-audience:
    edits:
      shop.yaml: |
        +              - serviceAccountToken: { path: api, audience: "https://kubernetes.default.svc.cluster.local" }
    fails: no-api-token
    message: no-api-token/projected
blind:
  right:
    - says: Turns the mount off in the ServiceAccount
      files:
        shop.yaml: |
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
                serviceAccountName: shop
                containers:
                  - name: shop
                    image: nginx:1.27
                    volumeMounts: [{ name: vault, mountPath: /etc/identity }]
                volumes:
                  - name: vault
                    projected:
                      sources:
                        - serviceAccountToken: { path: token, audience: vault, expirationSeconds: 900 }
      commands:
        - kubectl patch serviceaccount shop -p '{"automountServiceAccountToken":false}'
        - kubectl apply -f shop.yaml
        - kubectl delete secret shop-token
    - says: Recreates the ServiceAccount
      files:
        shop.yaml: |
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
                serviceAccountName: shop
                automountServiceAccountToken: false
                containers:
                  - name: shop
                    image: nginx:1.27
                    volumeMounts: [{ name: vault, mountPath: /etc/identity }]
                volumes:
                  - name: vault
                    projected:
                      sources:
                        - serviceAccountToken: { path: token, audience: vault, expirationSeconds: 600 }
      commands:
        - kubectl delete serviceaccount shop
        - sleep 5
        - kubectl create serviceaccount shop
        - kubectl apply -f shop.yaml
  wrong:
    - says: A second token for the API server
      files:
        shop.yaml: |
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
                serviceAccountName: shop
                automountServiceAccountToken: false
                containers:
                  - name: shop
                    image: nginx:1.27
                    volumeMounts: [{ name: vault, mountPath: /etc/identity }]
                volumes:
                  - name: vault
                    projected:
                      sources:
                        - serviceAccountToken: { path: token, audience: vault, expirationSeconds: 900 }
                        - serviceAccountToken: { path: api }
      commands:
        - kubectl apply -f shop.yaml
        - kubectl delete secret shop-token
    - says: Keeps subPath
      files:
        shop.yaml: |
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
                serviceAccountName: shop
                automountServiceAccountToken: false
                containers:
                  - name: shop
                    image: nginx:1.27
                    volumeMounts: [{ name: vault, mountPath: /etc/identity/token, subPath: token }]
                volumes:
                  - name: vault
                    projected:
                      sources:
                        - serviceAccountToken: { path: token, audience: vault, expirationSeconds: 900 }
      commands:
        - kubectl apply -f shop.yaml
        - kubectl delete secret shop-token
    - says: No expirationSeconds
      files:
        shop.yaml: |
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
                serviceAccountName: shop
                automountServiceAccountToken: false
                containers:
                  - name: shop
                    image: nginx:1.27
                    volumeMounts: [{ name: vault, mountPath: /etc/identity }]
                volumes:
                  - name: vault
                    projected:
                      sources:
                        - serviceAccountToken: { path: token, audience: vault }
      commands:
        - kubectl apply -f shop.yaml
        - kubectl delete secret shop-token
