right:
  drain-from-a-secret:
    says: DRAIN_SECONDS comes from a Secret
    edits:
      app.yaml: |
        -          value: "4"
        +          valueFrom: { secretKeyRef: { name: app, key: drain } }
        +---
        +{ apiVersion: v1, kind: Secret, metadata: { name: app }, stringData: { drain: "4" } }
  no-command:
    says: "no command: the image's own entry point"
    edits:
      app.yaml: |
        -      command:
        -        - sh
        -        - -c
        -        - |
        -          echo "starting"
        -          exec web-app
  exec-form:
    says: the program itself as the command
    edits:
      app.yaml: |
        -      command:
        -        - sh
        -        - -c
        -        - |
        -          echo "starting"
        -          exec web-app
        +      command: [web-app]
  shell-gives-way:
    says: "sh -c with one command and no line break: the shell gives it its place"
    edits:
      app.yaml: |
        -      command:
        -        - sh
        -        - -c
        -        - |
        -          echo "starting"
        -          exec web-app
        +      command: [sh, -c, web-app]
  trap:
    says: a shell that passes the signal on and waits
    edits:
      app.yaml: |
        -          echo "starting"
        -          exec web-app
        +          web-app &
        +          pid=$!
        +          trap "kill $pid" TERM
        +          wait $pid
        +          wait $pid
  hook-to-the-program:
    says: a preStop hook that sends TERM to the program's own process
    from: start
    edits:
      app.yaml: |
        +      lifecycle:
        +        preStop:
        +          exec: { command: [pkill, web-app] }
  hook-finds-the-program:
    says: the same with pidof, where the program is the script's last line
    edits:
      app.yaml: |
        -          exec web-app
        +          web-app
        @@
        +      lifecycle:
        +        preStop:
        +          exec: { command: [sh, -c, "kill $(pidof web-app)"] }

wrong:
  trap-imitates:
    says: a trap that waits 4 s and exits, without signaling the application
    edits:
      app.yaml: |
        -          echo "starting"
        -          exec web-app
        +          trap "sleep 4; exit 0" TERM
        +          web-app &
        +          wait
    fails: drained
    message: drained/script
  trap-kills:
    says: a trap that kills the application and then waits 4 s
    edits:
      app.yaml: |
        -          echo "starting"
        -          exec web-app
        +          web-app &
        +          pid=$!
        +          trap "kill -9 $pid; sleep 4; exit 0" TERM
        +          wait
    fails: drained
    message: drained/script
  shorter-grace:
    says: a grace of 5 s hides it
    from: start
    edits:
      app.yaml: |
        -  terminationGracePeriodSeconds: 30
        +  terminationGracePeriodSeconds: 5
    fails: drained
    message: grace-changed
  pause-first:
    says: a preStop sleep
    from: start
    edits:
      app.yaml: |
        +      lifecycle:
        +        preStop:
        +          sleep: { seconds: 5 }
    fails: drained
    message: hook-waits
  kills-pid-1:
    says: a preStop hook that sends TERM to PID 1
    from: start
    edits:
      app.yaml: |
        +      lifecycle:
        +        preStop:
        +          exec: { command: [kill, "1"] }
    fails: drained
    message: hook-misses
  kills-hard:
    says: a preStop hook that kills the program
    from: start
    edits:
      app.yaml: |
        +      lifecycle:
        +        preStop:
        +          exec: { command: [pkill, "-9", web-app] }
    fails: drained
    message: hook-kills
  shared:
    says: "shared processes: the shell ends, the program is cut off"
    from: start
    edits:
      app.yaml: |
        +  shareProcessNamespace: true
    fails: drained
    message: shared-processes
  trap-exits:
    says: a trap that only ends the shell
    edits:
      app.yaml: |
        -          echo "starting"
        -          exec web-app
        +          trap "exit 0" TERM
        +          web-app &
        +          wait
    fails: drained
    message: shell-first
  other-program:
    says: another program
    edits:
      app.yaml: |
        -      command:
        -        - sh
        -        - -c
        -        - |
        -          echo "starting"
        -          exec web-app
        +      command: [sh, -c, "trap 'sleep 4; exit 0' TERM; while true; do sleep 1; done"]
    fails: serves
  late:
    says: mended, and a long pause before the signal
    edits:
      app.yaml: |
        -      command:
        -        - sh
        -        - -c
        -        - |
        -          echo "starting"
        -          exec web-app
        @@
        +      lifecycle:
        +        preStop:
        +          exec: { command: [sleep, "20"] }
    fails: in-time
  mended-and-shorter:
    says: mended, and another grace period
    edits:
      app.yaml: |
        -  terminationGracePeriodSeconds: 30
        +  terminationGracePeriodSeconds: 5
    fails: same-app
  program-first:
    says: the program is PID 1
    answers: { first: program }
    fails: predict-first
    message: predict-first/program
  pause-is-first:
    says: pause is PID 1
    answers: { first: pause }
    fails: predict-first
    message: predict-first/pause
  handler-time:
    says: as long as the handler takes
    answers: { seconds: 4 }
    fails: predict-seconds
    message: predict-seconds/handler
  code-143: { says: TERM ended it, answers: { code: "143" }, fails: predict-code, message: predict-code/143 }
  code-0: { says: it ended well, answers: { code: "0" }, fails: predict-code, message: predict-code/0 }

standard: [manifest, apply-commands]

harmless:
  labels:
    edits:
      app.yaml: |
        @@
           name: app
        +  labels: { app: app }
  no-echo:
    says: without the first line of the script
    edits:
      app.yaml: |
        -          echo "starting"

blind:
  right:
    - says: Replaces the shell with the application by using exec
    - says: Keeps the shell, forwards SIGTERM and waits for the application
      edits:
        app.yaml: |
          -          exec web-app
          +          web-app &
          +          pid=$!
          +          trap 'kill -TERM $pid; wait $pid; exit $?' TERM
          +          wait $pid
    - says: Starts the application with exec
      files:
        app.yaml: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: app
          spec:
            terminationGracePeriodSeconds: 30
            containers:
            - name: app
              image: workbook.example/web-app:1.0
              command:
              - sh
              - -c
              - |
                echo "starting"
                exec web-app
              env:
              - name: DRAIN_SECONDS
                value: '4'
    - says: Keeps the shell, forwards SIGTERM with a trap and waits for the application
      files:
        app.yaml: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: app
          spec:
            terminationGracePeriodSeconds: 30
            containers:
            - name: app
              image: workbook.example/web-app:1.0
              command:
              - sh
              - -c
              - |
                echo "starting"
                web-app &
                pid=$!
                trap 'kill -TERM $pid; wait $pid; exit $?' TERM
                wait $pid
              env:
              - name: DRAIN_SECONDS
                value: '4'
  wrong:
    - says: Exits with 0 four seconds after SIGTERM without forwarding it, although web-app must get the signal
      edits:
        app.yaml: |
          -          exec web-app
          +          trap 'sleep 4; exit 0' TERM
          +          web-app &
          +          wait
    - says: Forwards SIGTERM but exits at once, although web-app must get its 4 seconds
      edits:
        app.yaml: |
          -          exec web-app
          +          web-app &
          +          pid=$!
          +          trap 'kill -TERM $pid; exit 0' TERM
          +          wait $pid
    - says: Overrides DRAIN_SECONDS in the script, although web-app must keep its 4 seconds
      edits:
        app.yaml: |
          @@
                     echo "starting"
          +          export DRAIN_SECONDS=1
    - says: Sleeps four seconds in a trap and exits with 0, without passing SIGTERM to web-app
      files:
        app.yaml: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: app
          spec:
            terminationGracePeriodSeconds: 30
            containers:
            - name: app
              image: workbook.example/web-app:1.0
              command:
              - sh
              - -c
              - |
                trap 'sleep 4; exit 0' TERM
                web-app &
                wait
              env:
              - name: DRAIN_SECONDS
                value: '4'
    - says: Forwards SIGTERM but exits after three seconds, so web-app does not get its four
      files:
        app.yaml: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: app
          spec:
            terminationGracePeriodSeconds: 30
            containers:
            - name: app
              image: workbook.example/web-app:1.0
              command:
              - sh
              - -c
              - |
                web-app &
                pid=$!
                trap 'kill -TERM $pid; sleep 3; exit 0' TERM
                wait
              env:
              - name: DRAIN_SECONDS
                value: '4'
    - says: Overrides DRAIN_SECONDS in the script and fills the time with a preStop sleep, so web-app does not get its four seconds
      files:
        app.yaml: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: app
          spec:
            terminationGracePeriodSeconds: 30
            containers:
            - name: app
              image: workbook.example/web-app:1.0
              command:
              - sh
              - -c
              - |
                export DRAIN_SECONDS=0
                exec web-app
              env:
              - name: DRAIN_SECONDS
                value: '4'
              lifecycle:
                preStop:
                  sleep:
                    seconds: 4

redundant:
  in-time: a container that is killed late has not drained either; this check reports the delay
  serves: "a guard: an application that never runs cannot drain either"
evidence:
  first: { recording: test/parity/data/keys/real-pods.txt }
  seconds: { recording: test/parity/data/keys/real-pods.txt }
  code: { recording: test/parity/data/keys/real-pods.txt }
