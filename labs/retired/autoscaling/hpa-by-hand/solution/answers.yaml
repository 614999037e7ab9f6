sizes:
  busy: { replicas: 5 }
  nearly: { replicas: 3 }
  limited: { replicas: 4 }
  two-metrics: { replicas: 3 }
  capped: { replicas: 4 }
  careful: { replicas: 4 }
  idle: { replicas: 3 }
  idle-hasty: { replicas: 1 }
  no-requests: { replicas: 2 }
  one-waits: { replicas: 2 }
