right:
  exec-sleep:
    says: the pause as a command
    edits:
      web.yaml: |
        -              sleep: { seconds: 10 }
        +              exec: { command: [sleep, "8"] }
  startup-and-readiness:
    says: a startup probe as well, a tcpSocket for readiness
    edits:
      web.yaml: |
        -          readinessProbe:
        -            httpGet: { path: /ready, port: 8080 }
        +          startupProbe:
        +            httpGet: { path: /livez, port: 8080 }
                     periodSeconds: 1
        +            failureThreshold: 30
        +          readinessProbe:
        +            tcpSocket: { port: 8080 }
  startup-only:
    says: a startup probe alone, which keeps a new Pod unready as well
    edits:
      web.yaml: |
        -          readinessProbe:
        +          startupProbe:
        @@
                     periodSeconds: 1
        +            failureThreshold: 60
  rounded-down:
    says: a tenth of four Pods, which is none
    edits:
      web.yaml: |
        -  strategy:
        -    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
        +  strategy: { rollingUpdate: { maxUnavailable: 10%, maxSurge: 1 } }
  more-surge:
    says: all new Pods at once
    edits:
      web.yaml: |
        -  strategy:
        -    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
        +  strategy: { rollingUpdate: { maxUnavailable: 0%, maxSurge: 100% } }
  long-pause:
    says: a pause of 25 s and a longer grace
    edits:
      web.yaml: |
        -              sleep: { seconds: 10 }
        +              sleep: { seconds: 25 }
        +      terminationGracePeriodSeconds: 60

wrong:
  longer-grace:
    says: only a longer grace period
    from: start
    edits:
      web.yaml: |
        +      terminationGracePeriodSeconds: 120
    fails: no-lost
    message: grace-only
  readiness-only:
    move: half-repair
    says: readiness, and nothing before TERM
    edits:
      web.yaml: |
        -          lifecycle:
        -            preStop:
        -              sleep: { seconds: 10 }
    fails: no-lost
    message: no-pause
  pause-only:
    says: a preStop sleep, and no readiness
    edits:
      web.yaml: |
        -          readinessProbe:
        -            httpGet: { path: /ready, port: 8080 }
        -            periodSeconds: 1
    fails: no-lost
    message: no-readiness
  capacity-only:
    says: maxUnavailable 0 and nothing else
    from: start
    edits:
      web.yaml: |
        @@
             matchLabels: { app: web }
        +  strategy:
        +    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
    fails: no-lost
    message: capacity-only
  short-pause:
    says: a pause of 1 s
    edits:
      web.yaml: |
        -              sleep: { seconds: 10 }
        +              sleep: { seconds: 1 }
    fails: no-lost
    message: short-pause
  short-grace:
    says: a pause of 10 s in a grace of 2 s
    edits:
      web.yaml: |
        -              sleep: { seconds: 10 }
        +              exec: { command: [sleep, "10"] }
        +      terminationGracePeriodSeconds: 2
    fails: no-lost
    message: no-grace
  recreate:
    move: harmful
    says: strategy Recreate
    edits:
      web.yaml: |
        -  strategy:
        -    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
        +  strategy: { type: Recreate }
    fails: no-lost
    message: recreate
  default-strategy:
    says: both guards, and the default strategy
    edits:
      web.yaml: |
        -  strategy:
        -    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
    fails: never-fewer
  budget:
    says: a PodDisruptionBudget in place of a strategy
    edits:
      web.yaml: |
        -  strategy:
        -    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
        @@
        +---
        +apiVersion: policy/v1
        +kind: PodDisruptionBudget
        +metadata: { name: web }
        +spec:
        +  minAvailable: 4
        +  selector: { matchLabels: { app: web } }
    fails: never-fewer
    message: budget-only
  endless-pause:
    says: a pause of five minutes
    edits:
      web.yaml: |
        -              sleep: { seconds: 10 }
        +              sleep: { seconds: 300 }
        +      terminationGracePeriodSeconds: 330
    fails: in-time
    message: pause-too-long
  rules-first:
    says: the rules change before the signal
    answers: { first: rules }
    fails: predict-first
    message: predict-first/rules
  nothing-lost:
    says: a rolling update loses nothing
    answers: { lost: none }
    fails: predict-lost
    message: predict-lost/none
  only-at-start:
    says: only new Pods lose requests
    answers: { lost: start }
    fails: predict-lost
    message: predict-lost/start

standard: [manifest, apply-commands]

harmless:
  extra-label:
    says: one more label
    edits:
      web.yaml: |
        -      labels: { app: web }
        +      labels: { app: web, tier: front }
  no-container-port:
    says: "containerPort left out: it is only information"
    edits:
      web.yaml: |
        -          ports:
        -            - containerPort: 8080
  explicit-default:
    says: the default grace written out
    edits:
      web.yaml: |
        +      terminationGracePeriodSeconds: 30

blind:
  right:
    - says: Adds a readiness probe, a preStop sleep and maxUnavailable 0
      from: start
      edits:
        web.yaml: |
          @@
             replicas: 4
          +  strategy:
          +    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
          @@
          +          readinessProbe:
          +            httpGet: { path: /ready, port: 8080 }
          +            periodSeconds: 2
          +          lifecycle:
          +            preStop:
          +              sleep: { seconds: 5 }
    - says: Surges by 100%, waits with minReadySeconds and sleeps in an exec hook
      from: start
      edits:
        web.yaml: |
          @@
             replicas: 4
          +  minReadySeconds: 5
          +  strategy:
          +    rollingUpdate: { maxSurge: "100%", maxUnavailable: "0%" }
          @@
          +          readinessProbe:
          +            httpGet: { path: /ready, port: 8080 }
          +            periodSeconds: 5
          +          lifecycle:
          +            preStop:
          +              exec:
          +                command: [sh, -c, "sleep 15"]
          +      terminationGracePeriodSeconds: 45
    - says: Uses a startup probe, an exec hook, percentages and a longer grace period
      from: start
      edits:
        web.yaml: |
          -    matchLabels: { app: web }
          +    matchLabels:
          +      app: web
          @@
          -      labels: { app: web }
          +      labels:
          +        app: web
          @@
          -        - name: web
          -          image: workbook.example/web-app:1.0
          -          ports:
          -            - containerPort: 8080
          +      - name: web
          +        image: workbook.example/web-app:1.0
          +        ports:
          +        - containerPort: 8080
          +        startupProbe:
          +          httpGet:
          +            path: /ready
          +            port: 8080
          +          periodSeconds: 1
          +          failureThreshold: 60
          +        lifecycle:
          +          preStop:
          +            exec:
          +              command:
          +              - sh
          +              - -c
          +              - sleep 40
          +      terminationGracePeriodSeconds: 60
          +  minReadySeconds: 5
          +  strategy:
          +    rollingUpdate:
          +      maxUnavailable: 10%
          +      maxSurge: 100%
  wrong:
    - says: Keeps the default strategy, although four endpoints must be ready at all times
      from: start
      edits:
        web.yaml: |
          +          readinessProbe:
          +            httpGet: { path: /ready, port: 8080 }
          +            periodSeconds: 2
          +          lifecycle:
          +            preStop:
          +              sleep: { seconds: 5 }
    - says: Sleeps for only two seconds, although kube-proxy may need three and no request may be lost
      from: start
      edits:
        web.yaml: |
          @@
             replicas: 4
          +  strategy:
          +    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
          @@
          +          readinessProbe:
          +            httpGet: { path: /ready, port: 8080 }
          +            periodSeconds: 2
          +          lifecycle:
          +            preStop:
          +              sleep: { seconds: 2 }
    - says: Sleeps for 200 seconds, although all old Pods must be gone within three minutes
      from: start
      edits:
        web.yaml: |
          @@
             replicas: 4
          +  strategy:
          +    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
          @@
          +          readinessProbe:
          +            httpGet: { path: /ready, port: 8080 }
          +            periodSeconds: 2
          +          lifecycle:
          +            preStop:
          +              sleep: { seconds: 200 }
          +      terminationGracePeriodSeconds: 240
    - says: Sleeps two seconds, although a proxy can need three, so requests can be lost
      from: start
      edits:
        web.yaml: |
          -    matchLabels: { app: web }
          +    matchLabels:
          +      app: web
          @@
          -      labels: { app: web }
          +      labels:
          +        app: web
          @@
          -        - name: web
          -          image: workbook.example/web-app:1.0
          -          ports:
          -            - containerPort: 8080
          +      - name: web
          +        image: workbook.example/web-app:1.0
          +        ports:
          +        - containerPort: 8080
          +        readinessProbe:
          +          httpGet:
          +            path: /ready
          +            port: 8080
          +          periodSeconds: 2
          +        lifecycle:
          +          preStop:
          +            sleep:
          +              seconds: 2
          +  strategy:
          +    type: RollingUpdate
          +    rollingUpdate:
          +      maxUnavailable: 0
          +      maxSurge: 1
    - says: Keeps the default maxUnavailable, so only three endpoints are ready at times
      from: start
      edits:
        web.yaml: |
          -    matchLabels: { app: web }
          +    matchLabels:
          +      app: web
          @@
          -      labels: { app: web }
          +      labels:
          +        app: web
          @@
          -        - name: web
          -          image: workbook.example/web-app:1.0
          -          ports:
          -            - containerPort: 8080
          +      - name: web
          +        image: workbook.example/web-app:1.0
          +        ports:
          +        - containerPort: 8080
          +        readinessProbe:
          +          httpGet:
          +            path: /ready
          +            port: 8080
          +          periodSeconds: 2
          +        lifecycle:
          +          preStop:
          +            sleep:
          +              seconds: 6
          +  strategy:
          +    rollingUpdate:
          +      maxSurge: 4
    - says: Sleeps so long that the last old Pods are not gone within three minutes
      from: start
      edits:
        web.yaml: |
          -    matchLabels: { app: web }
          +    matchLabels:
          +      app: web
          @@
          -      labels: { app: web }
          +      labels:
          +        app: web
          @@
          -        - name: web
          -          image: workbook.example/web-app:1.0
          -          ports:
          -            - containerPort: 8080
          +      - name: web
          +        image: workbook.example/web-app:1.0
          +        ports:
          +        - containerPort: 8080
          +        readinessProbe:
          +          httpGet:
          +            path: /ready
          +            port: 8080
          +          periodSeconds: 2
          +        lifecycle:
          +          preStop:
          +            sleep:
          +              seconds: 178
          +      terminationGracePeriodSeconds: 200
          +  strategy:
          +    type: RollingUpdate
          +    rollingUpdate:
          +      maxUnavailable: 0
          +      maxSurge: 1

survivors:
  delete:*.rollingUpdate.maxSurge: the default of 25 % is one Pod of four
  more:*.rollingUpdate.maxSurge: more new Pods at once lose nothing, and the rollout ends sooner
  delete:*.readinessProbe.httpGet.path: the default / is what the clients ask for themselves
  "*:*.readinessProbe.periodSeconds": asked every 10 s, the default, a new Pod waits longer and loses nothing
evidence:
  first: { recording: test/parity/data/keys/real-pods.txt }
  lost: { recording: test/parity/data/keys/real-pods.txt }
