right:
  exec-hook:
    edits:
      deploy/api.yaml: |
        -              sleep: { seconds: 5 }
        +              exec: { command: [sleep, "3"] }
  one-api:
    edits:
      deploy/api.yaml: |
        -  replicas: 2
        +  replicas: 1
  cautious:
    edits:
      deploy/api.yaml: |
        -  replicas: 2
        +  replicas: 3
        @@
        -            periodSeconds: 5
        +          startupProbe:
        +            httpGet: { path: /healthz, port: 8080 }
        +            failureThreshold: 10
        @@
        -              sleep: { seconds: 5 }
        +              sleep: { seconds: 15 }
wrong:
  api-without-probe:
    edits:
      deploy/api.yaml: |
        -          readinessProbe:
        -            httpGet: { path: /ready, port: 8080 }
        -            periodSeconds: 5
    fails: slow-start
    message: slow-start/early
  api-without-pause:
    edits:
      deploy/api.yaml: |
        -          lifecycle:
        -            preStop:
        -              sleep: { seconds: 5 }
    fails: slow-start
    message: slow-start/exit
  short-pause:
    edits:
      deploy/api.yaml: |
        -              sleep: { seconds: 5 }
        +              sleep: { seconds: 2 }
    fails: slow-start
    message: slow-start/exit
  worker-without-probe:
    edits:
      deploy/worker.yaml: |
        -          readinessProbe:
        -            httpGet: { path: /ready, port: 8080 }
        -            periodSeconds: 5
    fails: broken-release
    message: broken-release/ready
  default-grace-period:
    edits:
      deploy/worker.yaml: |
        -      terminationGracePeriodSeconds: 60
    fails: half-sent
  recreate:
    edits:
      deploy/api.yaml: |
        -  replicas: 2
        +  replicas: 2
        +  strategy: { type: Recreate }
    fails: slow-start
  paused-for-long:
    edits:
      deploy/worker.yaml: |
        -  replicas: 1
        +  replicas: 1
        +  minReadySeconds: 300
    fails: slow-start
    message: slow-start/unfinished
  fast-receipts:
    edits:
      deploy/settings.yaml: |
        +  RECEIPT_SECONDS: "1"
        +  START_SECONDS: "0"
    fails: released
