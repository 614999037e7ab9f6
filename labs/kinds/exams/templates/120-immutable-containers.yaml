covers: { cks: runtime/immutability }
chapter: compromised-pod
variables:
  k: kubectl -n <<namespace>>
  state: [/var/lib/<<app>>, /var/cache/<<app>>, /srv/state]
  exec: <<k>> exec deployment/<<app>> --pod-running-timeout=1s
objects: |
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: <<app>> }
  data:
    start.sh: mkdir -p <<state>> && date > <<state>>/started && sleep 86400
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<app>> }
  spec:
    selector: { matchLabels: { app: <<app>> } }
    template:
      metadata: { labels: { app: <<app>> } }
      spec:
        terminationGracePeriodSeconds: 1
        volumes: [{ name: scripts, configMap: { name: <<app>> } }]
        containers:
          - name: app
            image: busybox:1.37
            command: [sh, /scripts/start.sh]
            volumeMounts: [{ name: scripts, mountPath: /scripts }]
          - { name: helper, image: "busybox:1.37", command: [sleep, "86400"] }
setUp: [sleep 3]
durationSeconds: 10
checks:
  - id: files
    points: 3
    conditions:
      - { each: [app, helper], command: <<exec>> -c <id> -- touch /etc/probe, matches: Read-only file system }
      - { command: <<exec>> -c app -- cat <<state>>/started }
      - { command: <<k>> rollout status deployment/<<app>> --watch=false, contains: successfully rolled out }
  - id: script
    points: 2
    conditions:
      - command: <<k>> patch configmap <<app>> -p '{"data":{"start.sh":"true"}}'
        matches: immutable
  - id: same
    guard: true
    conditions:
      - { command: "<<k>> get configmap <<app>> -o jsonpath='{.data.*}'", contains: date > <<state>>/started }
solution: |
  <<k>> get configmap <<app>> -o yaml
  <<k>> patch configmap <<app>> -p '{"immutable":true}'
  <<k>> patch deployment <<app>> -p '
  spec:
    template:
      spec:
        volumes: [{ name: state, emptyDir: {} }]
        containers:
          - name: app
            securityContext: { readOnlyRootFilesystem: true }
            volumeMounts: [{ name: state, mountPath: <<state>> }]
          - { name: helper, securityContext: { readOnlyRootFilesystem: true } }'
right:
  in-memory: { replace: { "emptyDir: {}": "emptyDir: { medium: Memory }" } }
wrong:
  helper-missed: { replace: { "true } }": "false } }" }, fails: files }
  nowhere-to-write: { replace: { "mountPath: <<state>>": "mountPath: /tmp" }, fails: files }
