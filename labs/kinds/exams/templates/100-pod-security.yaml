covers: { cka: workloads/scheduling, ckad: environment/security, cks: microservices/pod-security }
chapter: isolation
movedTo: pod-security
variables:
  k: kubectl -n <<namespace>>
  user: { from: 2100, to: 2900, step: 100 }
  version: [v1.34, v1.35, v1.36]
  label: pod-security.kubernetes.io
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
            command: [sleep, "86400"]
            securityContext: { capabilities: { add: [NET_RAW] } }
setUp: [sleep 3]
durationSeconds: 10
checks:
  - id: enforced
    points: 2
    conditions:
      - object: namespace/<<namespace>>
        phrase: labels
        cel: object.metadata.labels["<<label>>/enforce"] == "restricted" && object.metadata.labels["<<label>>/enforce-version"] == "<<version>>"
        observed: object.metadata.labels
  - id: admitted
    points: 3
    conditions:
      - after:
          - kubectl label namespace <<namespace>> <<label>>/enforce=restricted --overwrite
          - <<k>> delete pods --all --now
          - sleep 4
        command: <<k>> exec deployment/<<app>> --pod-running-timeout=1s -- id -u
        matches: ^<<user>>$
      - { command: <<k>> rollout status deployment/<<app>> --watch=false, contains: successfully rolled out }
solution: |
  kubectl label namespace <<namespace>> <<label>>/enforce=restricted <<label>>/enforce-version=<<version>>
  <<k>> patch deployment <<app>> -p '
  spec:
    template:
      spec:
        containers:
          - name: app
            securityContext:
              runAsUser: <<user>>
              runAsNonRoot: true
              allowPrivilegeEscalation: false
              capabilities: { add: null, drop: [ALL] }
              seccompProfile: { type: RuntimeDefault }'
right:
  permitted-capability: { replace: { "add: null": "add: [NET_BIND_SERVICE]" } }
wrong:
  capability-kept: { replace: { "add: null, ": "" }, fails: admitted }
  only-a-warning: { replace: { /enforce: /warn }, fails: enforced }
