spec:
  containers:
    - name: app
      resources: { requests: { cpu: 700m } }
