version: 2
covers: { ckad: design/multi-container }
chapter: pods
variables:
  sidecar: [log-reader, shipper, tailer]
  directory: [/var/log/app, /logs, /var/log/service]
objects: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<app>> }
  spec:
    selector: { matchLabels: { app: <<app>> } }
    template:
      metadata: { labels: { app: <<app>> } }
      spec:
        terminationGracePeriodSeconds: 1
        containers:
          - name: app
            image: busybox:1.37
            command: [sh, -c, "mkdir -p <<directory>>; while true; do echo <<app>> is working >> <<directory>>/app.log; sleep 10; done"]
setUp: [sleep 3]
durationSeconds: 45
checks:
  - id: sidecar
    points: 2
    conditions:
      - object: deployment/<<app>>
        phrase: sidecar
        cel: >-
          object.spec.template.spec.?initContainers.orValue([]).exists(c,
          c.name == "<<sidecar>>" && c.image.contains("busybox:1.37") && c.?restartPolicy.orValue("") == "Always")
  - id: logs
    points: 3
    conditions:
      - { command: kubectl -n <<namespace>> logs deployment/<<app>> -c <<sidecar>>, contains: <<app>> is working }
      - after:
          - kubectl -n <<namespace>> exec deployment/<<app>> -c app -- sh -c 'echo one more line >> <<directory>>/app.log'
          - sleep 3
        command: kubectl -n <<namespace>> logs deployment/<<app>> -c <<sidecar>>
        contains: one more line
      - after:
          - kubectl -n <<namespace>> exec deployment/<<app>> -c app -- sh -c 'printf "test-%s\n" 1 2 >> <<directory>>/app.log'
          - sleep 37
          - kubectl -n <<namespace>> exec deployment/<<app>> -c app -- sh -c 'echo test-3 >> <<directory>>/app.log'
          - sleep 3
        command: kubectl -n <<namespace>> logs deployment/<<app>> -c <<sidecar>> | grep -o 'test-[123]'
        matches: ^test-1\s+test-2\s+test-3$
        message: once
  - id: command
    guard: true
    conditions:
      - object: deployment/<<app>>
        phrase: command
        cel: object.spec.template.spec.containers.exists(c, c.name == "app" && c.command[2].endsWith(">> <<directory>>/app.log; sleep 10; done"))
solution: |
  kubectl -n <<namespace>> patch deployment <<app>> -p '
  spec:
    template:
      spec:
        volumes: [{ name: logs, emptyDir: {} }]
        initContainers:
          - name: <<sidecar>>
            image: busybox:1.37
            restartPolicy: Always
            command: [sh, -c, "touch <<directory>>/app.log; tail -f <<directory>>/app.log"]
            volumeMounts: [{ name: logs, mountPath: <<directory>> }]
        containers: [{ name: app, volumeMounts: [{ name: logs, mountPath: <<directory>> }] }]'
right:
  waits-for-the-file: { replace: { "touch <<directory>>/app.log; tail -f": tail -F } }
wrong:
  never-starts: { replace: { "restartPolicy: Always": "" }, fails: sidecar }
  volume-not-shared:
    replace: { "{ name: app, volumeMounts: [{ name: logs, mountPath: <<directory>> }] }": "{ name: app }" }
    fails: logs
  repeats-the-file:
    replace: { "tail -f <<directory>>/app.log": "while true; do cat <<directory>>/app.log; sleep 1; done" }
    fails: logs
    message: once
  repeats-the-last-line:
    replace: { "tail -f <<directory>>/app.log": "while true; do tail -n 1 <<directory>>/app.log; sleep 1; done" }
    fails: logs
    message: once
