right:
  port-for-the-process:
    says: readiness every second, liveness every 5 s
    edits:
      api.yaml: |
        @@
                     httpGet: { path: /livez, port: 8080 }
        +            periodSeconds: 5
        @@
        -            periodSeconds: 3
        -            failureThreshold: 2
        +            periodSeconds: 1
  healthz-for-readiness:
    says: /healthz for readiness instead of /ready
    from: start
    edits:
      api.yaml: |
        -          livenessProbe:
        +          readinessProbe:
        @@
                     periodSeconds: 5
        +            failureThreshold: 1
        +          livenessProbe:
        +            httpGet: { path: /livez, port: 8080 }
  startup-too:
    says: all three probes
    edits:
      api.yaml: |
        @@
                     - containerPort: 8080
        +          startupProbe:
        +            httpGet: { path: /livez, port: 8080 }
        +            periodSeconds: 1
        +            failureThreshold: 30
        @@
        +            timeoutSeconds: 2
                   readinessProbe:
        -            httpGet: { path: /ready, port: 8080 }
        -            periodSeconds: 3
        -            failureThreshold: 2
        +            httpGet: { path: /, port: 8080 }
        +            periodSeconds: 2
        +            failureThreshold: 3

wrong:
  unknown-liveness-path:
    says: gives the liveness probe a path that the application does not serve
    edits:
      api.yaml: |
        -            httpGet: { path: /livez, port: 8080 }
        +            httpGet: { path: /live, port: 8080 }
    fails: no-restarts
    message: false-alarm
  unknown-readiness-path:
    says: gives the readiness probe a path that the application does not serve
    edits:
      api.yaml: |
        -            httpGet: { path: /ready, port: 8080 }
        +            httpGet: { path: /readyz, port: 8080 }
    fails: errors-end
    message: never-ready
  longer-timeout:
    says: a longer timeout on the same liveness probe
    from: start
    edits:
      api.yaml: |
        -            periodSeconds: 5
        -            failureThreshold: 2
        +            timeoutSeconds: 10
    fails: no-restarts
    message: timeout-only
  no-probes:
    move: harmful
    says: all probes removed
    from: start
    edits:
      api.yaml: |
        -          livenessProbe:
        -            httpGet: { path: /healthz, port: 8080 }
        -            periodSeconds: 5
        -            failureThreshold: 2
    fails: withheld
    message: no-probes
  more-patience:
    says: liveness on the database with a failureThreshold that outlasts the outage
    edits:
      api.yaml: |
        -            httpGet: { path: /livez, port: 8080 }
        +            httpGet: { path: /healthz, port: 8080 }
        +            failureThreshold: 30
        @@
        -            failureThreshold: 2
    fails: deadlock-seen
    message: too-patient
  readiness-only:
    says: liveness removed, readiness kept
    edits:
      api.yaml: |
        -          livenessProbe:
        -            httpGet: { path: /livez, port: 8080 }
        @@
        -            failureThreshold: 2
    fails: deadlock-seen
    message: no-liveness
  added-readiness:
    move: half-repair
    says: readiness added, liveness still on the database
    edits:
      api.yaml: |
        -            httpGet: { path: /livez, port: 8080 }
        +            httpGet: { path: /healthz, port: 8080 }
        @@
        -            failureThreshold: 2
    fails: no-restarts
    message: liveness-on-database
  slow-readiness:
    says: "readiness asks every 30 s: traffic comes back late"
    edits:
      api.yaml: |
        -            periodSeconds: 3
        -            failureThreshold: 2
        +            periodSeconds: 30
        +            failureThreshold: 1
    fails: errors-end
    message: errors-end/fields
  cautious-return:
    says: successThreshold 5 on readiness
    edits:
      api.yaml: |
        -            periodSeconds: 3
        -            failureThreshold: 2
        +            periodSeconds: 4
        +            successThreshold: 5
    fails: errors-end
    message: slow-return
  liveness-only:
    says: liveness moved to /livez, no readiness
    edits:
      api.yaml: |
        -          readinessProbe:
        -            httpGet: { path: /ready, port: 8080 }
        -            periodSeconds: 3
        -            failureThreshold: 2
    fails: withheld
    message: no-readiness
  readiness-without-database:
    says: readiness asks /livez too
    edits:
      api.yaml: |
        -            httpGet: { path: /ready, port: 8080 }
        +            httpGet: { path: /livez, port: 8080 }
                     periodSeconds: 3
        -            failureThreshold: 2
    fails: withheld
  one-replica:
    move: harmful
    says: one replica instead of four
    edits:
      api.yaml: |
        -  replicas: 4
        +  replicas: 1
    fails: same-app
  no-dependency:
    says: DEPENDS_ON emptied in the environment
    edits:
      api.yaml: |
        @@
                   image: workbook.example/api-with-database:1.0
        +          env: [{ name: DEPENDS_ON, value: "database:1" }]
    fails: same-app

  startup-for-two-minutes:
    edits:
      api.yaml: |
        +          startupProbe: { httpGet: { path: /ready, port: 8080 }, periodSeconds: 5, failureThreshold: 24 }
    fails: no-restarts
    message: no-restarts/startup
standard: [manifest, apply-commands]

harmless:
  extra-label:
    says: one more label
    edits:
      api.yaml: |
        -      labels: { app: api }
        +      labels: { app: api, tier: back }
  flow-style:
    says: flow style for a probe
    edits:
      api.yaml: |
        -          readinessProbe:
        -            httpGet: { path: /ready, port: 8080 }
        -            periodSeconds: 3
        -            failureThreshold: 2
        +          readinessProbe: { httpGet: { path: /ready, port: 8080 }, periodSeconds: 3, failureThreshold: 2 }
  named-port:
    says: the port by its name
    edits:
      api.yaml: |
        -            - containerPort: 8080
        +            - { name: http, containerPort: 8080 }
                   livenessProbe:
        -            httpGet: { path: /livez, port: 8080 }
        +            httpGet: { path: /livez, port: http }
                   readinessProbe:
        -            httpGet: { path: /ready, port: 8080 }
        +            httpGet: { path: /ready, port: http }
  no-container-port:
    says: "containerPort left out: it is only information"
    edits:
      api.yaml: |
        -          ports:
        -            - containerPort: 8080
  explicit-defaults:
    says: defaults written out
    edits:
      api.yaml: |
        -            httpGet: { path: /livez, port: 8080 }
        +            httpGet: { path: /livez, port: 8080, scheme: HTTP }
        +            periodSeconds: 10
        +            timeoutSeconds: 1

blind:
  right:
    - says: Uses /livez for liveness and /ready for readiness
      edits:
        api.yaml: |
          @@
                       httpGet: { path: /livez, port: 8080 }
          +            periodSeconds: 5
          +            failureThreshold: 2
          @@
          -            periodSeconds: 3
          +            periodSeconds: 5
    - says: Adds a startup probe, checks liveness slowly and uses /healthz for readiness
      from: start
      edits:
        api.yaml: |
          +          startupProbe:
          +            httpGet: { path: /livez, port: 8080 }
          +            periodSeconds: 2
          +            failureThreshold: 60
                     livenessProbe:
          +            httpGet: { path: /livez, port: 8080 }
          +            periodSeconds: 15
          +            timeoutSeconds: 2
          +            failureThreshold: 3
          +          readinessProbe:
                       httpGet: { path: /healthz, port: 8080 }
          -            periodSeconds: 5
          -            failureThreshold: 2
          +            periodSeconds: 2
          +            failureThreshold: 5
          +            successThreshold: 2
    - says: Checks /livez for liveness and /ready for readiness
      files:
        api.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: api
          spec:
            replicas: 4
            selector:
              matchLabels:
                app: api
            template:
              metadata:
                labels:
                  app: api
              spec:
                terminationGracePeriodSeconds: 5
                containers:
                - name: api
                  image: workbook.example/api-with-database:1.0
                  ports:
                  - containerPort: 8080
                  livenessProbe:
                    httpGet:
                      path: /livez
                      port: 8080
                    periodSeconds: 5
                    failureThreshold: 2
                  readinessProbe:
                    httpGet:
                      path: /ready
                      port: 8080
                    periodSeconds: 3
                    failureThreshold: 2
    - says: Uses a named port, a startup probe, a slow liveness probe and a readiness probe on /
      files:
        api.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: api
          spec:
            replicas: 4
            selector:
              matchLabels:
                app: api
            template:
              metadata:
                labels:
                  app: api
              spec:
                terminationGracePeriodSeconds: 5
                containers:
                - name: api
                  image: workbook.example/api-with-database:1.0
                  ports:
                  - name: http
                    containerPort: 8080
                  livenessProbe:
                    httpGet:
                      path: /livez
                      port: http
                    periodSeconds: 15
                    failureThreshold: 3
                  startupProbe:
                    tcpSocket:
                      port: http
                    periodSeconds: 1
                    failureThreshold: 60
                  readinessProbe:
                    httpGet:
                      path: /
                      port: http
                    periodSeconds: 2
                    failureThreshold: 10
                    successThreshold: 2
  wrong:
    - says: Checks liveness with tcpSocket, although a hung container must be killed
      edits:
        api.yaml: |
          -            httpGet: { path: /livez, port: 8080 }
          +            tcpSocket: { port: 8080 }
          +            periodSeconds: 5
          @@
          -            periodSeconds: 3
          +            periodSeconds: 5
    - says: Requires four successes five seconds apart, although errors must stop within 10 seconds
      edits:
        api.yaml: |
          @@
                       httpGet: { path: /livez, port: 8080 }
          +            periodSeconds: 5
          +            failureThreshold: 2
          @@
          -            periodSeconds: 3
          +            periodSeconds: 5
                       failureThreshold: 2
          +            successThreshold: 4
    - says: Needs seven failures five seconds apart, although no Pod may be ready 30 seconds into the outage
      from: start
      edits:
        api.yaml: |
          -            httpGet: { path: /healthz, port: 8080 }
          +            httpGet: { path: /livez, port: 8080 }
          @@
          +          readinessProbe:
          +            httpGet: { path: /ready, port: 8080 }
          +            periodSeconds: 5
          +            failureThreshold: 7
    - says: Adds a startup probe that needs the database, so a container that starts during the outage is restarted because of it
      files:
        api.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: api
          spec:
            replicas: 4
            selector:
              matchLabels:
                app: api
            template:
              metadata:
                labels:
                  app: api
              spec:
                terminationGracePeriodSeconds: 5
                containers:
                - name: api
                  image: workbook.example/api-with-database:1.0
                  ports:
                  - containerPort: 8080
                  livenessProbe:
                    httpGet:
                      path: /livez
                      port: 8080
                    periodSeconds: 5
                    failureThreshold: 2
                  readinessProbe:
                    httpGet:
                      path: /ready
                      port: 8080
                    periodSeconds: 3
                    failureThreshold: 2
                  startupProbe:
                    httpGet:
                      path: /healthz
                      port: 8080
                    periodSeconds: 5
                    failureThreshold: 6
    - says: Takes up to 65 seconds to act on a hang instead of 60
      files:
        api.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: api
          spec:
            replicas: 4
            selector:
              matchLabels:
                app: api
            template:
              metadata:
                labels:
                  app: api
              spec:
                terminationGracePeriodSeconds: 5
                containers:
                - name: api
                  image: workbook.example/api-with-database:1.0
                  ports:
                  - containerPort: 8080
                  livenessProbe:
                    httpGet:
                      path: /livez
                      port: 8080
                    periodSeconds: 32
                    failureThreshold: 2
                  readinessProbe:
                    httpGet:
                      path: /ready
                      port: 8080
                    periodSeconds: 3
                    failureThreshold: 2
    - says: Needs three successes four seconds apart, so errors can last more than 10 seconds after the database returns
      files:
        api.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: api
          spec:
            replicas: 4
            selector:
              matchLabels:
                app: api
            template:
              metadata:
                labels:
                  app: api
              spec:
                terminationGracePeriodSeconds: 5
                containers:
                - name: api
                  image: workbook.example/api-with-database:1.0
                  ports:
                  - containerPort: 8080
                  livenessProbe:
                    httpGet:
                      path: /livez
                      port: 8080
                    periodSeconds: 5
                    failureThreshold: 2
                  readinessProbe:
                    httpGet:
                      path: /ready
                      port: 8080
                    periodSeconds: 4
                    failureThreshold: 2
                    successThreshold: 3
    - says: Adds a long startup probe on the database, so a container that starts in the outage and hangs is not killed within 60 seconds
      edits:
        api.yaml: |
          @@
                       - containerPort: 8080
          +          startupProbe:
          +            httpGet: { path: /ready, port: 8080 }
          +            periodSeconds: 2
          +            failureThreshold: 600
          @@
                       httpGet: { path: /livez, port: 8080 }
          +            periodSeconds: 5
          +            failureThreshold: 2
          @@
          -            periodSeconds: 3
          +            periodSeconds: 5

survivors:
  delete:api.yaml#*readinessProbe.httpGet.path: the path is / by default, which answers like /ready
  delete:api.yaml#*readinessProbe.periodSeconds: 10 s by default still ends the errors in time
  delete:api.yaml#*readinessProbe.failureThreshold: 3 by default still withholds traffic in time
evidence:
  restarted: { recording: test/parity/data/keys/real-pods.txt }
  recovery: { recording: test/parity/data/keys/real-pods.txt }
