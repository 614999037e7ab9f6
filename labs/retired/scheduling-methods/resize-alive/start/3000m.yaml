spec:
  containers:
    - name: app
      resources: { requests: { cpu: 3000m } }
