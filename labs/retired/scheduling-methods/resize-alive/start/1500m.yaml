spec:
  containers:
    - name: app
      resources: { requests: { cpu: 1500m } }
