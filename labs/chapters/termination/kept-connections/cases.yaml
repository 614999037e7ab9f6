right:
  default-grace:
    says: the default grace period
    edits:
      quotes.yaml: |
        -      terminationGracePeriodSeconds: 15
  no-pause:
    says: no pause, and a shutdown that also outlasts kube-proxy
    edits:
      quotes.yaml: |
        -            - { name: DRAIN_SECONDS, value: "5" }
        +            - { name: DRAIN_SECONDS, value: "8" }
        @@
        -          lifecycle:
        -            preStop:
        -              sleep: { seconds: 5 }
  tight:
    says: no second to spare
    edits:
      quotes.yaml: |
        -      terminationGracePeriodSeconds: 15
        +      terminationGracePeriodSeconds: 10
        @@
        -            - { name: DRAIN_SECONDS, value: "5" }
        +            - { name: DRAIN_SECONDS, value: "4" }
wrong:
  longer-pause:
    says: a longer pause instead
    fails: billing
    message: stays-connected
    edits:
      quotes.yaml: |
        -      terminationGracePeriodSeconds: 15
        +      terminationGracePeriodSeconds: 40
        @@
        -            - { name: DRAIN_MODE, value: close-connections }
        +            - { name: DRAIN_MODE, value: serve }
        @@
        -              sleep: { seconds: 5 }
        +              sleep: { seconds: 20 }
  stop-listening:
    says: closes only the listening socket
    fails: billing
    message: stops-listening
    edits:
      quotes.yaml: |
        -            - { name: DRAIN_MODE, value: close-connections }
        +            - { name: DRAIN_MODE, value: stop-listening }
  short-drain:
    says: exits before its last response
    fails: billing
    edits:
      quotes.yaml: |
        -            - { name: DRAIN_SECONDS, value: "5" }
        +            - { name: DRAIN_SECONDS, value: "2" }
  short-grace:
    says: the original grace period
    fails: billing
    edits:
      quotes.yaml: |
        -      terminationGracePeriodSeconds: 15
        +      terminationGracePeriodSeconds: 8
  killed-when-idle:
    move: half-repair
    says: a shutdown that outlasts the grace period
    fails: clean-exit
    edits:
      quotes.yaml: |
        -            - { name: DRAIN_SECONDS, value: "5" }
        +            - { name: DRAIN_SECONDS, value: "20" }
  endless:
    says: a shutdown of two minutes
    fails: clean-exit
    message: clean-exit/late
    edits:
      quotes.yaml: |
        -      terminationGracePeriodSeconds: 15
        +      terminationGracePeriodSeconds: 200
        @@
        -            - { name: DRAIN_SECONDS, value: "5" }
        +            - { name: DRAIN_SECONDS, value: "120" }
  no-probe:
    says: no readiness probe
    fails: visitors
    edits:
      quotes.yaml: |
        -          readinessProbe:
        -            httpGet: { path: /ready, port: 8080 }
        -            periodSeconds: 1
  one-replica:
    move: harmful
    says: one replica
    fails: same-app
    edits:
      quotes.yaml: |
        -  replicas: 2
        +  replicas: 1
  fast-requests:
    says: shorter requests
    fails: same-app
    message: same-app/requests
    edits:
      quotes.yaml: |
        -            - { name: HTTP_PATHS, value: /quote=200@3900 }
        +            - { name: HTTP_PATHS, value: /quote=200 }
blind:
  right:
    - says: Closes connections for 10 s, with a grace period of 20 s
      edits:
        quotes.yaml: |
          -      terminationGracePeriodSeconds: 15
          +      terminationGracePeriodSeconds: 20
          @@
          -            - { name: DRAIN_SECONDS, value: "5" }
          +            - { name: DRAIN_SECONDS, value: "10" }
    - says: Closes connections for 15 s, without a pause
      edits:
        quotes.yaml: |
          -      terminationGracePeriodSeconds: 15
          +      terminationGracePeriodSeconds: 20
          @@
          -            - { name: DRAIN_SECONDS, value: "5" }
          +            - { name: DRAIN_SECONDS, value: "15" }
          @@
          -          lifecycle:
          -            preStop:
          -              sleep: { seconds: 5 }
  wrong:
    - says: Pauses for 20 s
      edits:
        quotes.yaml: |
          -      terminationGracePeriodSeconds: 15
          +      terminationGracePeriodSeconds: 30
          @@
          -            - { name: DRAIN_MODE, value: close-connections }
          +            - { name: DRAIN_MODE, value: serve }
          @@
          -            - { name: DRAIN_SECONDS, value: "5" }
          +            - { name: DRAIN_SECONDS, value: "2" }
          @@
          -              sleep: { seconds: 5 }
          +              sleep: { seconds: 20 }
    - says: Stops listening, with a grace period of 30 s
      edits:
        quotes.yaml: |
          -      terminationGracePeriodSeconds: 15
          +      terminationGracePeriodSeconds: 30
          @@
          -            - { name: DRAIN_MODE, value: close-connections }
          +            - { name: DRAIN_MODE, value: stop-listening }
          @@
          -            - { name: DRAIN_SECONDS, value: "5" }
          +            - { name: DRAIN_SECONDS, value: "10" }
    - says: Closes connections for 10 s, but keeps the grace period
      edits:
        quotes.yaml: |
          -      terminationGracePeriodSeconds: 15
          +      terminationGracePeriodSeconds: 8
          @@
          -            - { name: DRAIN_SECONDS, value: "5" }
          +            - { name: DRAIN_SECONDS, value: "10" }
survivors:
  "delete:*.terminationGracePeriodSeconds": The default of 30 seconds covers the pause and the shutdown.
  "more:*.terminationGracePeriodSeconds": A longer limit delays nothing.
