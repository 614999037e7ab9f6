spec:
  strategy:
    rollingUpdate:
      maxSurge: 2
      maxUnavailable: 1
