right:
  redirecting-path:
    says: "/old for the HTTP app: a redirect is success, and a hung app does not redirect"
    edits:
      apps.yaml: |
        -            httpGet: { path: /healthz, port: 8080 }
        +            httpGet: { path: /old, port: 8080 }
        +            periodSeconds: 5
  named-service:
    says: the gRPC service by its name
    edits:
      apps.yaml: |
        -            grpc: { port: 50051 }
        +            grpc: { port: 50051, service: orders }
        +            periodSeconds: 5
  with-startup:
    says: startup probes before liveness
    edits:
      apps.yaml: |
        +          startupProbe:
        +            httpGet: { path: /ready, port: 8080 }
        +            periodSeconds: 1
        +            failureThreshold: 30
                   livenessProbe:
        -            httpGet: { path: /healthz, port: 8080 }
        +            httpGet: { path: /, port: 8080 }
        +            timeoutSeconds: 3
        @@
                     - containerPort: 9000
        +          startupProbe:
        +            tcpSocket: { port: 9000 }
        +            failureThreshold: 10
        @@
                   livenessProbe:
                     tcpSocket: { port: 9000 }
        +            periodSeconds: 4
        +            failureThreshold: 4
  age-by-expr:
    says: the age of the heartbeat worked out with expr
    edits:
      apps.yaml: |
        -              command: [sh, -c, "test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 20"]
        -            initialDelaySeconds: 10
        +              command:
        +                - sh
        +                - -c
        +                - "[ $(expr $(date +%s) - $(stat -c %Y /tmp/heartbeat)) -lt 25 ]"
        +            initialDelaySeconds: 15
  age-by-date:
    edits:
      apps.yaml: |
        -              command: [sh, -c, "test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 20"]
        +              command: [sh, -c, "test $(( $(date +%s) - $(date -r /tmp/heartbeat +%s) )) -lt 20"]
  ready-path-without-dependencies:
    edits:
      apps.yaml: |
        -            httpGet: { path: /healthz, port: 8080 }
        +            httpGet: { path: /ready, port: 8080 }

wrong:
  no-shell:
    needsRun: true
    says: gives a shell command as the name of the program
    edits:
      apps.yaml: |
        -              command: [sh, -c, "test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 20"]
        +              command: ["test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 15"]
    fails: batch
    message: probe-errored
  tcp-for-http:
    says: tcpSocket for the HTTP app
    edits:
      apps.yaml: |
        -            httpGet: { path: /healthz, port: 8080 }
        +            tcpSocket: { port: 8080 }
    fails: web
    message: web/port-only
  redirect-must-fail:
    says: expects that a 301 fails the probe
    answers: { redirect: failure }
    fails: redirect
    message: redirect/failure
  tcp-for-grpc:
    says: tcpSocket for the gRPC server
    edits:
      apps.yaml: |
        -            grpc: { port: 50051 }
        +            tcpSocket: { port: 50051 }
    fails: rpc
    message: rpc/port-only
  health-program:
    needsRun: true
    says: the program that gRPC servers needed before Kubernetes 1.24; this image has none
    edits:
      apps.yaml: |
        -            grpc: { port: 50051 }
        +            exec: { command: [/bin/grpc_health_probe, "-addr=:50051"] }
    fails: rpc
    message: probe-errored
  http-for-tcp:
    says: httpGet for an app that does not speak HTTP
    edits:
      apps.yaml: |
        -            tcpSocket: { port: 9000 }
        +            httpGet: { path: /, port: 9000 }
    fails: queue
    message: false-alarm
  file-exists:
    needsRun: true
    says: the batch probe asks only whether the heartbeat file exists
    edits:
      apps.yaml: |
        -            exec:
        -              command: [sh, -c, "test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 20"]
        -            initialDelaySeconds: 10
        +            exec: { command: [cat, /tmp/heartbeat] }
    fails: batch
    message: batch/blind
  impatient-batch:
    needsRun: true
    says: the heartbeat must be younger than 3 s, but comes every 5 s
    edits:
      apps.yaml: |
        -              command: [sh, -c, "test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 20"]
        -            initialDelaySeconds: 10
        +              command: [sh, -c, "test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 3"]
        +            periodSeconds: 1
        +            failureThreshold: 1
    fails: batch
    message: false-alarm
  readiness-instead:
    says: readiness instead of liveness for the HTTP app
    edits:
      apps.yaml: |
        @@
                     - containerPort: 8080
        -          livenessProbe:
        +          readinessProbe:
    fails: web
    message: web/no-liveness
  wrong-port:
    says: the gRPC probe on the port of the HTTP app
    edits:
      apps.yaml: |
        -            grpc: { port: 50051 }
        +            grpc: { port: 8080 }
    fails: rpc
    message: false-alarm
  no-probe-for-batch:
    move: half-repair
    says: no probe for the app without a port
    edits:
      apps.yaml: |
        -          livenessProbe:
        -            exec:
        -              command: [sh, -c, "test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 20"]
        -            initialDelaySeconds: 10
    fails: batch
    message: batch/no-liveness
  slow-web:
    says: an HTTP probe every minute
    edits:
      apps.yaml: |
        @@
                     httpGet: { path: /healthz, port: 8080 }
        +            periodSeconds: 60
    fails: web
    message: web/late
  one-image-for-all:
    move: harmful
    says: the batch job replaced by a web app
    edits:
      apps.yaml: |
        -          image: workbook.example/batch-job:1.0
        +          image: workbook.example/web-app:1.0
    fails: same-apps
  long-delay:
    edits:
      apps.yaml: |
        +            initialDelaySeconds: 90
                     httpGet: { path: /healthz, port: 8080 }
    fails: web
    message: worst-case
    needsRun: true
  always-fails-but-late:
    edits:
      apps.yaml: |
        -            httpGet: { path: /healthz, port: 8080 }
        +            httpGet: { path: /health-check, port: 8080 }
        +            initialDelaySeconds: 65
    fails: web
    message: false-alarm
    needsRun: true
  never-ready:
    edits:
      apps.yaml: |2
                     httpGet: { path: /healthz, port: 8080 }
        +          readinessProbe: { tcpSocket: { port: 80 } }
    fails: web
    message: unready
    needsRun: true
  long-startup-delay:
    edits:
      apps.yaml: |2
                     httpGet: { path: /healthz, port: 8080 }
        +          startupProbe: { tcpSocket: { port: 8080 }, initialDelaySeconds: 120 }
    fails: web
    message: too-late
    needsRun: true

standard: [manifest, apply-commands]

harmless:
  extra-label:
    says: one more label
    edits:
      apps.yaml: |
        -      labels: { app: web }
        +      labels: { app: web, tier: front }
  order:
    says: the Deployments in another order
    files:
      apps.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: batch
        spec:
          selector:
            matchLabels: { app: batch }
          template:
            metadata:
              labels: { app: batch }
            spec:
              terminationGracePeriodSeconds: 5
              containers:
                - name: batch
                  image: workbook.example/batch-job:1.0
                  livenessProbe:
                    exec:
                      command: [sh, -c, "test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 20"]
                    initialDelaySeconds: 10
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: rpc
        spec:
          selector:
            matchLabels: { app: rpc }
          template:
            metadata:
              labels: { app: rpc }
            spec:
              terminationGracePeriodSeconds: 5
              containers:
                - name: rpc
                  image: workbook.example/grpc-server:1.0
                  ports:
                    - containerPort: 50051
                  livenessProbe:
                    grpc: { port: 50051 }
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: queue
        spec:
          selector:
            matchLabels: { app: queue }
          template:
            metadata:
              labels: { app: queue }
            spec:
              terminationGracePeriodSeconds: 5
              containers:
                - name: queue
                  image: workbook.example/tcp-server:1.0
                  ports:
                    - containerPort: 9000
                  livenessProbe:
                    tcpSocket: { port: 9000 }
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          selector:
            matchLabels: { app: web }
          template:
            metadata:
              labels: { app: web }
            spec:
              terminationGracePeriodSeconds: 5
              containers:
                - name: web
                  image: workbook.example/web-app:1.0
                  ports:
                    - containerPort: 8080
                  livenessProbe:
                    httpGet: { path: /healthz, port: 8080 }
  named-port:
    says: the port by its name
    edits:
      apps.yaml: |
        -            - containerPort: 9000
        +            - { name: queue, containerPort: 9000 }
                   livenessProbe:
        -            tcpSocket: { port: 9000 }
        +            tcpSocket: { port: queue }
  no-container-port:
    says: "containerPort left out: it is only information"
    edits:
      apps.yaml: |
        -          ports:
        -            - containerPort: 8080
  explicit-defaults:
    says: defaults written out
    edits:
      apps.yaml: |
        @@
                     tcpSocket: { port: 9000 }
        +            periodSeconds: 10
        +            failureThreshold: 3
  readiness-too:
    says: a readiness probe beside liveness
    edits:
      apps.yaml: |
        @@
                     httpGet: { path: /healthz, port: 8080 }
        +          readinessProbe:
        +            httpGet: { path: /ready, port: 8080 }

blind:
  right:
    - says: Uses httpGet, tcpSocket, grpc and a check of the age of the heartbeat
      edits:
        apps.yaml: |
          -              command: [sh, -c, "test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 20"]
          -            initialDelaySeconds: 10
          +              command: [sh, -c, "test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 15"]
          +            initialDelaySeconds: 5
    - says: Uses shorter periods, the redirecting path and a strict check of the heartbeat
      edits:
        apps.yaml: |
          -            httpGet: { path: /healthz, port: 8080 }
          +            httpGet: { path: /old, port: 8080 }
          +            periodSeconds: 5
          +            timeoutSeconds: 3
          +            failureThreshold: 4
          @@
                       tcpSocket: { port: 9000 }
          +            initialDelaySeconds: 15
          +            periodSeconds: 10
          +            failureThreshold: 2
          @@
          -            grpc: { port: 50051 }
          +            grpc: { port: 50051, service: "" }
          +            initialDelaySeconds: 10
          +            periodSeconds: 5
          +            timeoutSeconds: 2
          @@
          -              command: [sh, -c, "test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 20"]
          +              command: [sh, -c, 'test $(($(date +%s) - $(stat -c %Y /tmp/heartbeat))) -le 10']
                       initialDelaySeconds: 10
          +            periodSeconds: 10
          +            failureThreshold: 3
    - says: Uses httpGet, tcpSocket, grpc and an exec probe on the age of the heartbeat
      from: start
      edits:
        apps.yaml: |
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
          +        livenessProbe:
          +          httpGet:
          +            path: /healthz
          +            port: 8080
          +          periodSeconds: 5
          +          timeoutSeconds: 2
          @@
          -    matchLabels: { app: queue }
          +    matchLabels:
          +      app: queue
          @@
          -      labels: { app: queue }
          +      labels:
          +        app: queue
          @@
          -        - name: queue
          -          image: workbook.example/tcp-server:1.0
          -          ports:
          -            - containerPort: 9000
          +      - name: queue
          +        image: workbook.example/tcp-server:1.0
          +        ports:
          +        - containerPort: 9000
          +        livenessProbe:
          +          tcpSocket:
          +            port: 9000
          +          periodSeconds: 5
          @@
          -    matchLabels: { app: rpc }
          +    matchLabels:
          +      app: rpc
          @@
          -      labels: { app: rpc }
          +      labels:
          +        app: rpc
          @@
          -        - name: rpc
          -          image: workbook.example/grpc-server:1.0
          -          ports:
          -            - containerPort: 50051
          +      - name: rpc
          +        image: workbook.example/grpc-server:1.0
          +        ports:
          +        - containerPort: 50051
          +        livenessProbe:
          +          grpc:
          +            port: 50051
          +          periodSeconds: 5
          @@
          -    matchLabels: { app: batch }
          +    matchLabels:
          +      app: batch
          @@
          -      labels: { app: batch }
          +      labels:
          +        app: batch
          @@
          -        - name: batch
          -          image: workbook.example/batch-job:1.0
          +      - name: batch
          +        image: workbook.example/batch-job:1.0
          +        livenessProbe:
          +          exec:
          +            command:
          +            - sh
          +            - -c
          +            - test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 20
          +          initialDelaySeconds: 10
          +          periodSeconds: 5
    - says: Uses the default timeout, a startup probe, an empty gRPC service name and a heartbeat script with variables
      from: start
      edits:
        apps.yaml: |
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
          +        livenessProbe:
          +          httpGet:
          +            path: /
          +            port: 8080
          +          periodSeconds: 12
          +        startupProbe:
          +          tcpSocket:
          +            port: 8080
          +          periodSeconds: 1
          +          failureThreshold: 30
          @@
          -    matchLabels: { app: queue }
          +    matchLabels:
          +      app: queue
          @@
          -      labels: { app: queue }
          +      labels:
          +        app: queue
          @@
          -        - name: queue
          -          image: workbook.example/tcp-server:1.0
          -          ports:
          -            - containerPort: 9000
          +      - name: queue
          +        image: workbook.example/tcp-server:1.0
          +        ports:
          +        - containerPort: 9000
          +        livenessProbe:
          +          tcpSocket:
          +            port: 9000
          +          periodSeconds: 20
          +          failureThreshold: 2
          @@
          -    matchLabels: { app: rpc }
          +    matchLabels:
          +      app: rpc
          @@
          -      labels: { app: rpc }
          +      labels:
          +        app: rpc
          @@
          -        - name: rpc
          -          image: workbook.example/grpc-server:1.0
          -          ports:
          -            - containerPort: 50051
          +      - name: rpc
          +        image: workbook.example/grpc-server:1.0
          +        ports:
          +        - containerPort: 50051
          +        livenessProbe:
          +          grpc:
          +            port: 50051
          +            service: ''
          @@
          -    matchLabels: { app: batch }
          +    matchLabels:
          +      app: batch
          @@
          -      labels: { app: batch }
          +      labels:
          +        app: batch
          @@
          -        - name: batch
          -          image: workbook.example/batch-job:1.0
          +      - name: batch
          +        image: workbook.example/batch-job:1.0
          +        livenessProbe:
          +          exec:
          +            command:
          +            - /bin/sh
          +            - -c
          +            - now=$(date +%s); last=$(stat -c %Y /tmp/heartbeat); [ $((now - last)) -le 15 ]
          +          initialDelaySeconds: 10
          +          periodSeconds: 10
          +          failureThreshold: 2
  wrong:
    - says: Checks only that the heartbeat exists, although a stalled batch must be killed
      edits:
        apps.yaml: |
          -              command: [sh, -c, "test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 20"]
          -            initialDelaySeconds: 10
          +              command: [cat, /tmp/heartbeat]
    - says: Probes rpc with tcpSocket, although a hung rpc must be killed
      edits:
        apps.yaml: |
          -            grpc: { port: 50051 }
          +            tcpSocket: { port: 50051 }
          @@
          -              command: [sh, -c, "test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 20"]
          -            initialDelaySeconds: 10
          +              command: [sh, -c, "test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 15"]
          +            initialDelaySeconds: 5
    - says: Allows a heartbeat of 45 seconds before three failures, although batch must be killed within 60 seconds
      edits:
        apps.yaml: |
          -              command: [sh, -c, "test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 20"]
          -            initialDelaySeconds: 10
          +              command: [sh, -c, "test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 45"]
    - says: Accepts a heartbeat of up to 55 seconds, so batch is killed later than 60 seconds after a hang
      from: start
      edits:
        apps.yaml: |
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
          +        livenessProbe:
          +          httpGet:
          +            path: /healthz
          +            port: 8080
          +          periodSeconds: 5
          +          timeoutSeconds: 2
          @@
          -    matchLabels: { app: queue }
          +    matchLabels:
          +      app: queue
          @@
          -      labels: { app: queue }
          +      labels:
          +        app: queue
          @@
          -        - name: queue
          -          image: workbook.example/tcp-server:1.0
          -          ports:
          -            - containerPort: 9000
          +      - name: queue
          +        image: workbook.example/tcp-server:1.0
          +        ports:
          +        - containerPort: 9000
          +        livenessProbe:
          +          tcpSocket:
          +            port: 9000
          +          periodSeconds: 5
          @@
          -    matchLabels: { app: rpc }
          +    matchLabels:
          +      app: rpc
          @@
          -      labels: { app: rpc }
          +      labels:
          +        app: rpc
          @@
          -        - name: rpc
          -          image: workbook.example/grpc-server:1.0
          -          ports:
          -            - containerPort: 50051
          +      - name: rpc
          +        image: workbook.example/grpc-server:1.0
          +        ports:
          +        - containerPort: 50051
          +        livenessProbe:
          +          grpc:
          +            port: 50051
          +          periodSeconds: 5
          @@
          -    matchLabels: { app: batch }
          +    matchLabels:
          +      app: batch
          @@
          -      labels: { app: batch }
          +      labels:
          +        app: batch
          @@
          -        - name: batch
          -          image: workbook.example/batch-job:1.0
          +      - name: batch
          +        image: workbook.example/batch-job:1.0
          +        livenessProbe:
          +          exec:
          +            command:
          +            - sh
          +            - -c
          +            - test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 55
          +          initialDelaySeconds: 10
          +          periodSeconds: 5
    - says: Gives the probe of web a grace period of ten minutes, so a hung container is not killed within 60 seconds
      from: start
      edits:
        apps.yaml: |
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
          +        livenessProbe:
          +          httpGet:
          +            path: /healthz
          +            port: 8080
          +          periodSeconds: 5
          +          timeoutSeconds: 2
          +          terminationGracePeriodSeconds: 600
          @@
          -    matchLabels: { app: queue }
          +    matchLabels:
          +      app: queue
          @@
          -      labels: { app: queue }
          +      labels:
          +        app: queue
          @@
          -        - name: queue
          -          image: workbook.example/tcp-server:1.0
          -          ports:
          -            - containerPort: 9000
          +      - name: queue
          +        image: workbook.example/tcp-server:1.0
          +        ports:
          +        - containerPort: 9000
          +        livenessProbe:
          +          tcpSocket:
          +            port: 9000
          +          periodSeconds: 5
          @@
          -    matchLabels: { app: rpc }
          +    matchLabels:
          +      app: rpc
          @@
          -      labels: { app: rpc }
          +      labels:
          +        app: rpc
          @@
          -        - name: rpc
          -          image: workbook.example/grpc-server:1.0
          -          ports:
          -            - containerPort: 50051
          +      - name: rpc
          +        image: workbook.example/grpc-server:1.0
          +        ports:
          +        - containerPort: 50051
          +        livenessProbe:
          +          grpc:
          +            port: 50051
          +          periodSeconds: 5
          @@
          -    matchLabels: { app: batch }
          +    matchLabels:
          +      app: batch
          @@
          -      labels: { app: batch }
          +      labels:
          +        app: batch
          @@
          -        - name: batch
          -          image: workbook.example/batch-job:1.0
          +      - name: batch
          +        image: workbook.example/batch-job:1.0
          +        livenessProbe:
          +          exec:
          +            command:
          +            - sh
          +            - -c
          +            - test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 20
          +          initialDelaySeconds: 10
          +          periodSeconds: 5
    - says: Also shortens the grace period of queue, although only the probes may change
      from: start
      edits:
        apps.yaml: |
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
          +        livenessProbe:
          +          httpGet:
          +            path: /healthz
          +            port: 8080
          +          periodSeconds: 5
          +          timeoutSeconds: 2
          @@
          -    matchLabels: { app: queue }
          +    matchLabels:
          +      app: queue
          @@
          -      labels: { app: queue }
          +      labels:
          +        app: queue
               spec:
          -      terminationGracePeriodSeconds: 5
          +      terminationGracePeriodSeconds: 1
                 containers:
          -        - name: queue
          -          image: workbook.example/tcp-server:1.0
          -          ports:
          -            - containerPort: 9000
          +      - name: queue
          +        image: workbook.example/tcp-server:1.0
          +        ports:
          +        - containerPort: 9000
          +        livenessProbe:
          +          tcpSocket:
          +            port: 9000
          +          periodSeconds: 5
          @@
          -    matchLabels: { app: rpc }
          +    matchLabels:
          +      app: rpc
          @@
          -      labels: { app: rpc }
          +      labels:
          +        app: rpc
          @@
          -        - name: rpc
          -          image: workbook.example/grpc-server:1.0
          -          ports:
          -            - containerPort: 50051
          +      - name: rpc
          +        image: workbook.example/grpc-server:1.0
          +        ports:
          +        - containerPort: 50051
          +        livenessProbe:
          +          grpc:
          +            port: 50051
          +          periodSeconds: 5
          @@
          -    matchLabels: { app: batch }
          +    matchLabels:
          +      app: batch
          @@
          -      labels: { app: batch }
          +      labels:
          +        app: batch
          @@
          -        - name: batch
          -          image: workbook.example/batch-job:1.0
          +      - name: batch
          +        image: workbook.example/batch-job:1.0
          +        livenessProbe:
          +          exec:
          +            command:
          +            - sh
          +            - -c
          +            - test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 20
          +          initialDelaySeconds: 10
          +          periodSeconds: 5

survivors:
  delete:apps.yaml#0*livenessProbe.httpGet.path: the path is / by default, which answers like /healthz
  delete:apps.yaml#3*livenessProbe.initialDelaySeconds: without the delay the first probe comes before the first heartbeat, and one failure is not enough
  longer:apps.yaml#3*command.1: "`sh -cx` is `sh -c -x`: the same test, told as it runs"

redundant:
  same-apps: guards against other programs, which here fail in other ways too
evidence:
  redirect: { recording: test/parity/data/keys/real-pods.txt }
