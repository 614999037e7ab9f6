covers: { ckad: design/multi-container }
chapter: pods
variables:
  k: kubectl -n <<namespace>>
  name: [render, prepare, setup]
  greeting: [Served by, Hello from, This is]
setUp:
  - <<k>> create deployment <<app>> --image=nginx:1.27
  - sleep 3
durationSeconds: 15
checks:
  - id: init
    points: 2
    conditions:
      - object: deployment/<<app>>
        phrase: init
        cel: object.spec.template.spec.?initContainers.orValue([]).exists(c, c.name == "<<name>>" && c.image.contains("busybox:1.37") && !has(c.restartPolicy))
      - { command: <<k>> rollout status deployment/<<app>> --watch=false, contains: successfully rolled out }
  - id: page
    points: 3
    conditions:
      - after: [<<k>> delete pods --all --now, sleep 6]
        command: <<k>> exec deployment/<<app>> -c nginx -- sh -c 'hostname; curl -s localhost'
        matches: ^(<<app>>-\S+)\s+<<greeting>> \1$
  - id: command
    guard: true
    conditions:
      - object: deployment/<<app>>
        phrase: command
        cel: object.spec.template.spec.containers.all(c, !has(c.command) && !has(c.args) && !has(c.lifecycle))
solution: |
  <<k>> patch deployment <<app>> -p '
  spec:
    template:
      spec:
        volumes: [{ name: page, emptyDir: {} }]
        initContainers:
          - name: <<name>>
            image: busybox:1.37
            command: [sh, -c, "echo <<greeting>> $HOSTNAME > /page/index.html"]
            volumeMounts: [{ name: page, mountPath: /page }]
        containers: [{ name: nginx, volumeMounts: [{ name: page, mountPath: /usr/share/nginx/html }] }]'
right:
  downward-api:
    replace:
      $HOSTNAME: $(POD)
      "image: busybox:1.37": "image: busybox:1.37\n          env: [{ name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }]"
wrong:
  outside-the-volume: { replace: { /page/index.html: /tmp/index.html }, fails: page }
  never-ends: { replace: { 'index.html"': 'index.html; sleep 3600"' }, fails: init }
