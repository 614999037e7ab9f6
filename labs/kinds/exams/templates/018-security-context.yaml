covers: { ckad: environment/security, cks: runtime/immutability }
chapter: isolation
movedTo: pod-security
variables:
  user: { from: 1100, to: 4900, step: 100 }
  group: { from: 5000, to: 9000, step: 500 }
  exec: kubectl -n <<namespace>> exec deployment/<<app>> --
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
        containers: [{ name: app, image: "busybox:1.37", command: [sleep, "86400"] }]
setUp: [sleep 3]
durationSeconds: 10
checks:
  - id: user
    conditions:
      - { command: <<exec>> id, matches: ^uid=<<user>>\b.* gid=<<group>>\b }
  - id: privileges
    conditions:
      - {
          object: deployment/<<app>>,
          field: spec.template.spec.containers.*.securityContext.allowPrivilegeEscalation,
          equals: false,
        }
      - object: deployment/<<app>>
        phrase: capabilities
        cel: >-
          object.spec.template.spec.containers.all(c, c.securityContext.?capabilities.?drop.orValue([]).exists(d, d.upperAscii() == "ALL")
          && !has(c.securityContext.capabilities.add))
  - id: files
    points: 2
    conditions:
      - { command: <<exec>> touch /test, fails: true, contains: Read-only file system }
      - { command: <<exec>> touch /tmp/test }
solution: |
  kubectl -n <<namespace>> patch deployment <<app>> -p '
  spec:
    template:
      spec:
        securityContext: { runAsUser: <<user>>, runAsGroup: <<group>> }
        volumes: [{ name: tmp, emptyDir: {} }]
        containers:
          - name: app
            volumeMounts: [{ name: tmp, mountPath: /tmp }]
            securityContext:
              allowPrivilegeEscalation: false
              readOnlyRootFilesystem: true
              capabilities: { drop: [ALL] }'
right:
  on-the-container:
    replace:
      "securityContext: { runAsUser: <<user>>, runAsGroup: <<group>> }": ""
      "readOnlyRootFilesystem: true": "readOnlyRootFilesystem: true\n            runAsUser: <<user>>\n            runAsGroup: <<group>>"
wrong:
  group-of-the-volumes: { replace: { runAsGroup: fsGroup }, fails: user }
  no-writable-directory: { replace: { "mountPath: /tmp": "mountPath: /scratch" }, fails: files }
