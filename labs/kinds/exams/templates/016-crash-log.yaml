covers: { cka: troubleshooting/output, ckad: observability/logs }
chapter: debugging
variables:
  names:
    - { bad: sync, good: index }
    - { bad: index, good: sync }
    - { bad: fetch, good: store }
  code: { from: 3, to: 60 }
  ticket: { from: 1000, to: 9999 }
objects: |
  apiVersion: v1
  kind: Pod
  metadata: { name: <<app>> }
  spec:
    containers:
      - name: main
        image: nginx:1.27
      - name: <<names.good>>
        image: busybox:1.37
        command: [sh, -c, "echo INFO started; echo ERROR slow reply; sleep 86400"]
      - name: <<names.bad>>
        image: busybox:1.37
        command: [sh, /scripts/run.sh]
        volumeMounts: [{ name: scripts, mountPath: /scripts }, { name: state, mountPath: /state }]
    volumes: [{ name: scripts, configMap: { name: scripts } }, { name: state, emptyDir: {} }]
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: scripts }
  data:
    run.sh: |
      echo INFO started
      [ -f /state/seen ] && exec sleep 86400
      touch /state/seen
      echo ERROR batch $((<<ticket>> * 7)) is corrupt
      echo WARN giving up
      echo ERROR cannot continue
      exit <<code>>
setUp: [sleep 20]
mustSurvive: [Pod <<namespace>>/<<app>>]
mayChange: []
durationSeconds: 1
checks:
  - id: container
    conditions: [{ command: cat /opt/answers/container.txt, matches: ^<<names.bad>>$ }]
  - id: code
    conditions: [{ command: cat /opt/answers/exit-code.txt, matches: ^<<code>>$ }]
  - id: errors
    points: 2
    conditions:
      - command: cat /opt/answers/errors.log
        cel: stdout == "ERROR batch " + string(<<ticket>> * 7) + " is corrupt\nERROR cannot continue"
solution: |
  kubectl -n <<namespace>> describe pod <<app>> | grep -E '^  [a-z]+:$|Exit Code|Restart Count'
  echo <<names.bad>> > /opt/answers/container.txt
  echo <<code>> > /opt/answers/exit-code.txt
  kubectl -n <<namespace>> logs <<app>> -c <<names.bad>> --previous | grep ERROR > /opt/answers/errors.log
right:
  from-the-status:
    replace:
      echo <<code>>: kubectl -n <<namespace>> get pod <<app>> -o jsonpath='{..lastState.terminated.exitCode}'
wrong:
  current-log: { replace: { " --previous": "" }, fails: errors }
  every-line: { replace: { " | grep ERROR": "" }, fails: errors }
