right:
  - says: Corrects the selector and the target port
    files:
      service.yaml: |
        apiVersion: v1
        kind: Service
        metadata:
          name: payments
        spec:
          selector:
            app: payments
          ports:
            - port: 9000
              targetPort: 8080
  - says: Selects two labels and uses the named container port
    files:
      service.yaml: |
        apiVersion: v1
        kind: Service
        metadata:
          name: payments
        spec:
          selector:
            app: payments
            tier: backend
          ports:
            - port: 9000
              targetPort: http
              name: api
wrong:
  - says: Selects the pod-template-hash, although the Service must survive a rollout
    files:
      service.yaml: |
        apiVersion: v1
        kind: Service
        metadata:
          name: payments
        spec:
          selector:
            app: payments
            pod-template-hash: 79584cc665
          ports:
            - port: 9000
              targetPort: 8080
  - says: Selects tier=backend, although the Service must lead to the payments Pods only
    files:
      service.yaml: |
        apiVersion: v1
        kind: Service
        metadata:
          name: payments
        spec:
          selector:
            tier: backend
          ports:
            - port: 9000
              targetPort: 8080
  - says: Makes the Service a NodePort, although it must remain internal
    files:
      service.yaml: |
        apiVersion: v1
        kind: Service
        metadata:
          name: payments
        spec:
          selector:
            app: payments
          ports:
            - port: 9000
              targetPort: 8080
          type: NodePort
