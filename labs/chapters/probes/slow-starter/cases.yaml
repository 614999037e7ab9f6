right:
  quick-startup:
    says: a startup probe every second, 240 times
    edits:
      app.yaml: |
        -            periodSeconds: 10
        -            failureThreshold: 21
        +            periodSeconds: 1
        +            failureThreshold: 240
        @@
        -            periodSeconds: 5
        -            failureThreshold: 3
        +            periodSeconds: 6
        +            failureThreshold: 2
  from-the-documentation:
    says: the documentation's settings, in which the liveness probe gives up at its first failure
    from: start
    edits:
      app.yaml: |
        +            failureThreshold: 1
                     periodSeconds: 10
        +          startupProbe:
        +            httpGet: { path: /healthz, port: 8080 }
        +            failureThreshold: 30
        +            periodSeconds: 10
  startup-every-25:
    says: a startup probe that runs less often than the liveness probe needs to fail
    edits:
      app.yaml: |
        -            periodSeconds: 10
        -            failureThreshold: 21
        +            periodSeconds: 25
        +            failureThreshold: 9
        @@
        -            failureThreshold: 3
  port-for-the-start:
    says: tcpSocket for the start, httpGet for liveness
    edits:
      app.yaml: |
        -            httpGet: { path: /healthz, port: 8080 }
        -            periodSeconds: 10
        -            failureThreshold: 21
        +            tcpSocket: { port: 8080 }
        +            periodSeconds: 5
        +            failureThreshold: 41
        @@
        -            failureThreshold: 3
        +            timeoutSeconds: 2
  readiness-too:
    says: all three probes, on /ready for traffic
    edits:
      app.yaml: |
        -            periodSeconds: 10
        -            failureThreshold: 21
        +            initialDelaySeconds: 30
        +            periodSeconds: 5
        +            failureThreshold: 40
        +          readinessProbe:
        +            httpGet: { path: /ready, port: 8080 }
        +            periodSeconds: 5
        @@
        -            periodSeconds: 5
        -            failureThreshold: 3
        +            periodSeconds: 4
  probe-grace:
    says: the grace period of the liveness probe itself shortened to 1 s
    edits:
      app.yaml: |
        -            failureThreshold: 21
        +            failureThreshold: 22
        @@
        -            periodSeconds: 5
        -            failureThreshold: 3
        +            periodSeconds: 8
        +            terminationGracePeriodSeconds: 1

wrong:
  long-initial-delay:
    says: initialDelaySeconds 200 instead of a startup probe
    from: start
    edits:
      app.yaml: |
        -            periodSeconds: 10
        +            initialDelaySeconds: 200
        +            periodSeconds: 5
    fails: hang-replaced
    message: delay-leaves-gap
  startup-once:
    says: a startup probe that may fail once, as if it ran only once
    edits:
      app.yaml: |
        -            failureThreshold: 21
        +            failureThreshold: 1
        @@
        -            failureThreshold: 3
    fails: survives-start
    message: startup-once
  patient-liveness:
    says: a huge failureThreshold on liveness
    from: start
    edits:
      app.yaml: |
        +            failureThreshold: 30
    fails: hang-replaced
    message: too-patient
  small-budget:
    says: a startup probe with the default failureThreshold
    edits:
      app.yaml: |
        -            failureThreshold: 21
        @@
        -            failureThreshold: 3
    fails: survives-start
    message: budget-too-small
  budget-for-the-average:
    says: "a startup budget of 120 s: the average start survives"
    edits:
      app.yaml: |
        -            periodSeconds: 10
        -            failureThreshold: 21
        +            periodSeconds: 5
        +            failureThreshold: 24
        @@
        -            failureThreshold: 3
    fails: survives-start
    message: budget-too-small
  liveness-left-alone:
    says: "a good startup probe, and liveness as in the template: 31 s and the grace period"
    edits:
      app.yaml: |
        -            periodSeconds: 5
        -            failureThreshold: 3
        +            periodSeconds: 10
    fails: hang-replaced
    message: one-second-late
  open-port-is-enough:
    says: tcpSocket for liveness
    edits:
      app.yaml: |
        -            httpGet: { path: /healthz, port: 8080 }
        +            tcpSocket: { port: 8080 }
                     periodSeconds: 5
        -            failureThreshold: 3
    fails: hang-replaced
    message: port-only
  startup-only:
    move: harmful
    says: a startup probe and no liveness probe
    edits:
      app.yaml: |
        -          livenessProbe:
        -            httpGet: { path: /healthz, port: 8080 }
        -            periodSeconds: 5
        -            failureThreshold: 3
    fails: hang-replaced
    message: no-liveness
  short-initial-delay:
    says: "initialDelaySeconds 60: enough for some starts"
    from: start
    edits:
      app.yaml: |
        -            periodSeconds: 10
        +            initialDelaySeconds: 60
        +            periodSeconds: 5
    fails: survives-start
    message: delay-too-short
  no-such-program:
    needsRun: true
    says: a command that the image does not have
    edits:
      app.yaml: |
        -            periodSeconds: 10
        @@
        -            httpGet: { path: /healthz, port: 8080 }
        +            exec: { command: [curl, -f, "http://localhost:8080/healthz"] }
                     periodSeconds: 5
        -            failureThreshold: 3
    fails: hang-replaced
    message: probe-errored
  lazy-startup:
    move: half-repair
    says: "a startup probe every 100 s: up, but without traffic for long"
    edits:
      app.yaml: |
        -            periodSeconds: 10
        -            failureThreshold: 21
        +            periodSeconds: 100
        +            failureThreshold: 3
        @@
                     periodSeconds: 5
        -            failureThreshold: 3
    fails: serves
  another-image:
    says: the image replaced by one that starts fast
    from: start
    edits:
      app.yaml: |
        -          image: workbook.example/slow-starter:1.0
        +          image: workbook.example/web-app:1.0
        @@
        -            periodSeconds: 10
        +            periodSeconds: 5
    fails: same-app
  faster-by-environment:
    says: START_SECONDS set in the environment
    edits:
      app.yaml: |
        -          startupProbe:
        -            httpGet: { path: /healthz, port: 8080 }
        -            periodSeconds: 10
        -            failureThreshold: 21
        +          env: [{ name: START_SECONDS, value: "1" }]
        @@
        -            failureThreshold: 3
    fails: same-app

standard: [manifest, apply-commands]

harmless:
  extra-label:
    says: one more label
    edits:
      app.yaml: |
        -      labels: { app: app }
        +      labels: { app: app, team: blue }
  flow-style:
    says: flow style for a probe
    edits:
      app.yaml: |
        -          livenessProbe:
        -            httpGet: { path: /healthz, port: 8080 }
        -            periodSeconds: 5
        -            failureThreshold: 3
        +          livenessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 5, failureThreshold: 3 }
  named-port:
    says: the port by its name
    edits:
      app.yaml: |
        -            - containerPort: 8080
        +            - { name: http, containerPort: 8080 }
                   startupProbe:
        -            httpGet: { path: /healthz, port: 8080 }
        +            httpGet: { path: /healthz, port: http }
        @@
        -            httpGet: { path: /healthz, port: 8080 }
        +            httpGet: { path: /healthz, port: http }
  no-container-port:
    says: "containerPort left out: it is only information"
    edits:
      app.yaml: |
        -          ports:
        -            - containerPort: 8080
  explicit-defaults:
    says: defaults written out
    edits:
      app.yaml: |
        @@
                     periodSeconds: 5
        +            timeoutSeconds: 1
        +            successThreshold: 1

blind:
  right:
    - says: Adds a startup probe and shortens the liveness period
      edits:
        app.yaml: |
          -            periodSeconds: 10
          -            failureThreshold: 21
          +            periodSeconds: 5
          +            failureThreshold: 50
    - says: Uses a delayed TCP startup probe, a readiness probe and a liveness probe with two failures
      edits:
        app.yaml: |
          -            httpGet: { path: /healthz, port: 8080 }
          -            periodSeconds: 10
          -            failureThreshold: 21
          +            tcpSocket: { port: 8080 }
          +            initialDelaySeconds: 30
          +            periodSeconds: 2
          +            failureThreshold: 150
          @@
          -            periodSeconds: 5
          -            failureThreshold: 3
          +            periodSeconds: 8
          +            timeoutSeconds: 2
          +            failureThreshold: 2
          +          readinessProbe:
          +            httpGet: { path: /healthz, port: 8080 }
          +            periodSeconds: 3
    - says: Adds a startup probe and speeds up the liveness probe
      files:
        app.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: app
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: app
            template:
              metadata:
                labels:
                  app: app
              spec:
                terminationGracePeriodSeconds: 5
                containers:
                - name: app
                  image: workbook.example/slow-starter:1.0
                  ports:
                  - containerPort: 8080
                  livenessProbe:
                    httpGet:
                      path: /healthz
                      port: 8080
                    periodSeconds: 5
                    failureThreshold: 3
                  startupProbe:
                    httpGet:
                      path: /healthz
                      port: 8080
                    periodSeconds: 5
                    failureThreshold: 48
    - says: Uses a delayed TCP startup probe, a readiness probe and a liveness probe with a threshold of one
      files:
        app.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: app
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: app
            template:
              metadata:
                labels:
                  app: app
              spec:
                terminationGracePeriodSeconds: 5
                containers:
                - name: app
                  image: workbook.example/slow-starter:1.0
                  ports:
                  - containerPort: 8080
                  livenessProbe:
                    httpGet:
                      path: /healthz
                      port: 8080
                    periodSeconds: 18
                    failureThreshold: 1
                    timeoutSeconds: 2
                  startupProbe:
                    tcpSocket:
                      port: 8080
                    initialDelaySeconds: 40
                    periodSeconds: 2
                    failureThreshold: 90
                  readinessProbe:
                    httpGet:
                      path: /healthz
                      port: 8080
                    periodSeconds: 5
  wrong:
    - says: Allows only 195 seconds for the start, although it may take 200
      edits:
        app.yaml: |
          -            periodSeconds: 10
          -            failureThreshold: 21
          +            periodSeconds: 5
          +            failureThreshold: 39
    - says: Needs up to 31 seconds to replace a hung container, although the limit is 30
      edits:
        app.yaml: |
          -            periodSeconds: 10
          -            failureThreshold: 21
          +            periodSeconds: 5
          +            failureThreshold: 50
          @@
          -            failureThreshold: 3
          +            failureThreshold: 5
    - says: Probes the start every 40 seconds, although the Pod must be ready within 30 seconds of listening
      edits:
        app.yaml: |
          -            periodSeconds: 10
          -            failureThreshold: 21
          +            periodSeconds: 40
          +            failureThreshold: 8
    - says: Gives up after about 195 seconds, so the slowest starts are killed
      files:
        app.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: app
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: app
            template:
              metadata:
                labels:
                  app: app
              spec:
                terminationGracePeriodSeconds: 5
                containers:
                - name: app
                  image: workbook.example/slow-starter:1.0
                  ports:
                  - containerPort: 8080
                  livenessProbe:
                    httpGet:
                      path: /healthz
                      port: 8080
                    periodSeconds: 5
                    failureThreshold: 3
                  startupProbe:
                    httpGet:
                      path: /healthz
                      port: 8080
                    periodSeconds: 1
                    failureThreshold: 196
    - says: Delays the liveness probe by 120 seconds, so an early hang is not repaired within 30 seconds
      files:
        app.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: app
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: app
            template:
              metadata:
                labels:
                  app: app
              spec:
                terminationGracePeriodSeconds: 5
                containers:
                - name: app
                  image: workbook.example/slow-starter:1.0
                  ports:
                  - containerPort: 8080
                  livenessProbe:
                    httpGet:
                      path: /healthz
                      port: 8080
                    initialDelaySeconds: 120
                    periodSeconds: 5
                    failureThreshold: 3
                  startupProbe:
                    httpGet:
                      path: /healthz
                      port: 8080
                    periodSeconds: 5
                    failureThreshold: 48
    - says: Delays the readiness probe by 80 seconds, so a fast start is not ready within 30 seconds
      files:
        app.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: app
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: app
            template:
              metadata:
                labels:
                  app: app
              spec:
                terminationGracePeriodSeconds: 5
                containers:
                - name: app
                  image: workbook.example/slow-starter:1.0
                  ports:
                  - containerPort: 8080
                  livenessProbe:
                    httpGet:
                      path: /healthz
                      port: 8080
                    periodSeconds: 5
                    failureThreshold: 3
                  startupProbe:
                    httpGet:
                      path: /healthz
                      port: 8080
                    periodSeconds: 5
                    failureThreshold: 48
                  readinessProbe:
                    httpGet:
                      path: /healthz
                      port: 8080
                    initialDelaySeconds: 80
                    periodSeconds: 2

survivors:
  delete:app.yaml#*startupProbe.httpGet.path: the path is / by default, which answers like /healthz
  more:app.yaml#*startupProbe.failureThreshold: a longer budget for the start costs nothing that is asked for

redundant:
  survives-start: a container that is killed while it starts fails the other two checks too; this one names the cause
  same-app: guards against another program, which here fails in other ways too
evidence:
  restarts: { recording: test/parity/data/keys/real-pods.txt }
