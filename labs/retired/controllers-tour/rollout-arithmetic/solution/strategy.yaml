spec:
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 25%
