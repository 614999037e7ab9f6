covers: { cka: workloads/configuration, ckad: environment/secrets, cks: microservices/secrets }
chapter: configuration
variables:
  level: [debug, warning, error]
  password: [tulip-41, walnut-73, comet-58, violet-96]
  directory: [/etc/credentials, /run/database, /etc/database]
  k: kubectl -n <<namespace>>
setUp:
  - <<k>> create deployment <<app>> --image=nginx:1.27
  - sleep 3
durationSeconds: 15
checks:
  - id: objects
    conditions:
      - { object: configmap/<<app>>-settings, field: data.log-level, equals: <<level>> }
      - command: <<k>> get secret <<app>>-database -o jsonpath='{.data.password}' | base64 -d; echo .
        matches: ^<<password>>\.$
  - id: variable
    points: 2
    conditions:
      - after:
          - <<k>> patch configmap <<app>>-settings -p '{"data":{"log-level":"changed"}}'
          - <<k>> delete pods --all
          - sleep 4
        command: <<k>> exec deployment/<<app>> -- printenv LOG_LEVEL
        matches: ^changed$
      - { command: <<k>> exec deployment/<<app>> -- printenv LOG_LEVEL, matches: ^<<level>>$ }
  - id: file
    points: 2
    conditions:
      - { command: <<k>> exec deployment/<<app>> -- cat <<directory>>/password, matches: ^<<password>>$ }
      - object: deployment/<<app>>
        phrase: secret
        cel: json.contains('"<<app>>-database"') && !json.contains("<<password>>")
solution: |
  <<k>> create configmap <<app>>-settings --from-literal=log-level=<<level>>
  <<k>> create secret generic <<app>>-database --from-literal=password=<<password>>
  <<k>> patch deployment <<app>> -p '
  spec:
    template:
      spec:
        volumes: [{ name: database, secret: { secretName: <<app>>-database } }]
        containers:
          - name: nginx
            volumeMounts: [{ name: database, mountPath: <<directory>> }]
            env:
              - name: LOG_LEVEL
                valueFrom: { configMapKeyRef: { name: <<app>>-settings, key: log-level } }'
right:
  single-file: { replace: { "mountPath: <<directory>>": "mountPath: <<directory>>/password, subPath: password" } }
wrong:
  copied-value:
    replace: { "valueFrom: { configMapKeyRef: { name: <<app>>-settings, key: log-level } }": "value: <<level>>" }
    fails: variable
  path-of-the-file: { replace: { "mountPath: <<directory>>": "mountPath: <<directory>>/password" }, fails: file }
