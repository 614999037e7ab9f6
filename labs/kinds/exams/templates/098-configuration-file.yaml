covers: { cka: workloads/configuration, ckad: environment/configmaps }
chapter: configuration
variables:
  k: kubectl -n <<namespace>>
  page: [status, notice, about]
  version: [v2, v3, v4]
  exec: <<k>> exec deployment/<<app>> --
files:
  /opt/<<app>>/draft.html: |
    <p><<app>> is served from <<elsewhere>></p>
setUp:
  - <<k>> create deployment <<app>> --image=nginx:1.27
  - sleep 3
durationSeconds: 15
checks:
  - id: created
    conditions:
      - command: <<k>> get configmap <<app>>-<<version>> -o jsonpath='{.data.<<page>>\.html}'
        matches: ^<p><<app>> is served from <<elsewhere>></p>$
  - id: immutable
    conditions: [{ object: configmap/<<app>>-<<version>>, field: immutable, equals: true }]
  - id: mounted
    points: 3
    conditions:
      - { object: deployment/<<app>>, phrase: config-map, cel: json.contains('"<<app>>-<<version>>"') }
      - { command: <<exec>> curl -s localhost/<<page>>.html, contains: served from <<elsewhere>> }
      - { command: <<exec>> curl -s localhost, contains: Welcome to nginx }
solution: |
  <<k>> create configmap <<app>>-<<version>> --from-file=<<page>>.html=/opt/<<app>>/draft.html
  <<k>> patch configmap <<app>>-<<version>> -p '{"immutable":true}'
  <<k>> patch deployment <<app>> -p '
  spec:
    template:
      spec:
        volumes: [{ name: page, configMap: { name: <<app>>-<<version>> } }]
        containers:
          - name: nginx
            volumeMounts: [{ name: page, mountPath: /usr/share/nginx/html/<<page>>.html, subPath: <<page>>.html }]'
right:
  from-a-literal:
    replace:
      {
        --from-file=<<page>>.html=/opt/<<app>>/draft.html: '--from-literal=<<page>>.html="$(cat /opt/<<app>>/draft.html)"',
      }
wrong:
  whole-directory: { replace: { "/<<page>>.html, subPath: <<page>>.html": "" }, fails: mounted }
  name-of-the-file: { replace: { --from-file=<<page>>.html=: --from-file= }, fails: created }
