right:
  keeps-echo:
    says: only adds exec
    edits:
      web.yaml: |
        -      command: [sh, -c, "exec /web-app"]
        +      command: [sh, -c, "exec /web-app; echo bye"]
  no-shell:
    says: runs the application directly
    edits:
      web.yaml: |
        -      command: [sh, -c, "exec /web-app"]
        +      command: [/web-app]
  image-entrypoint:
    edits:
      web.yaml: |
        -      command: [sh, -c, "exec /web-app"]
  passes-its-arguments:
    edits:
      web.yaml: |
        -      command: [sh, -c, "exec /web-app"]
        +      command: [sh, -c, 'exec "$@"', --, /web-app]
  found-on-the-path:
    says: names the application without its path, which the image has on PATH too
    edits:
      web.yaml: |
        -      command: [sh, -c, "exec /web-app"]
        +      command: [web-app]

wrong:
  longer-grace:
    says: waits longer
    edits:
      web.yaml: |2
         spec:
        +  terminationGracePeriodSeconds: 60
        @@
        -      command: [sh, -c, "exec /web-app"]
        +      command: [sh, -c, "/web-app; echo bye"]
    fails: finishes
    message: finishes/no-signal
  shell-exits:
    says: only the shell handles the signal
    edits:
      web.yaml: |
        -      command: [sh, -c, "exec /web-app"]
        +      command: [sh, -c, "trap 'exit 0' TERM; /web-app & wait"]
    fails: finishes
    message: finishes/no-signal
  short-grace:
    says: a grace period that is too short
    edits:
      web.yaml: |2
         spec:
        +  terminationGracePeriodSeconds: 7
    fails: finishes
  no-pause:
    says: drops the pause
    edits:
      web.yaml: |
        -            seconds: 5
        +            seconds: 0
    fails: no-lost
  long-pause:
    says: a pause of 9 s
    edits:
      web.yaml: |
        -            seconds: 5
        +            seconds: 9
    fails: in-time
  wrong-program:
    says: names a program that the image lacks
    edits:
      web.yaml: |
        -      command: [sh, -c, "exec /web-app"]
        +      command: [sh, -c, "exec /program"]
    fails: no-lost
    message: not-found
  only-echo:
    says: never starts the application
    edits:
      web.yaml: |
        -      command: [sh, -c, "exec /web-app"]
        +      command: [sh, -c, "exec echo bye"]
    fails: no-lost
    message: ended
  exec-in-a-pipeline:
    edits:
      web.yaml: |
        -      command: [sh, -c, "exec /web-app"]
        +      command: [sh, -c, "exec /web-app | cat"]
    fails: finishes
    message: finishes/no-signal
  forwards-without-waiting:
    edits:
      web.yaml: |
        -      command: [sh, -c, "exec /web-app"]
        +      command: [sh, -c, "/web-app & p=$!; trap 'kill -TERM $p; exit 0' TERM; wait $p"]
    fails: finishes
    message: finishes/no-signal
  no-program:
    edits:
      web.yaml: |
        -      command: [sh, -c, "exec /web-app"]
        +      command: [bash, -c, "/web-app; echo bye"]
    fails: finishes
    message: no-program

blind:
  right:
    - says: exec replaces the shell
      from: start
      edits:
        web.yaml: |
          -      command: [sh, -c, "/web-app; echo bye"]
          +      command: [sh, -c, "exec /web-app"]
    - says: The shell forwards SIGTERM and waits
      from: start
      edits:
        web.yaml: |
          -      command: [sh, -c, "/web-app; echo bye"]
          +      command: [sh, -c, "/web-app & p=$!; trap 'kill -TERM $p; wait $p' TERM; wait $p"]
  wrong:
    - says: A grace period of 30 s
      from: start
      edits:
        web.yaml: |2
           spec:
          +  terminationGracePeriodSeconds: 30
    - says: Background and wait without a trap
      from: start
      edits:
        web.yaml: |
          -      command: [sh, -c, "/web-app; echo bye"]
          +      command: [sh, -c, "/web-app & wait"]
