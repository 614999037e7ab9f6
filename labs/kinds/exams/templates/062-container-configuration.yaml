covers: { cka: workloads/configuration, ckad: observability/debugging }
chapter: debugging
variables:
  k: kubectl -n <<namespace>>
  key:
    - { right: database-host, wrong: database_host }
    - { right: db.host, wrong: db-host }
    - { right: host, wrong: hostname }
  suffix: [v2, live, current]
objects: |
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: <<app>> }
  data: { <<key.right>>: db.<<elsewhere>>.example, timeout: "30" }
  ---
  apiVersion: v1
  kind: Secret
  metadata: { name: <<other>>-key-<<suffix>> }
  stringData: { key: k-<<elsewhere>> }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<app>> }
  spec:
    selector: { matchLabels: { app: <<app>> } }
    template:
      metadata: { labels: { app: <<app>> } }
      spec:
        containers:
          - name: web
            image: nginx:1.27
            env: [{ name: DATABASE_HOST, valueFrom: { configMapKeyRef: { name: <<app>>, key: <<key.wrong>> } } }]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<other>> }
  spec:
    selector: { matchLabels: { app: <<other>> } }
    template:
      metadata: { labels: { app: <<other>> } }
      spec:
        volumes: [{ name: key, secret: { secretName: <<other>>-key } }]
        containers: [{ name: web, image: "nginx:1.27", volumeMounts: [{ name: key, mountPath: /etc/api }] }]
setUp: [sleep 3]
mayChange: [Deployment <<namespace>>/*]
durationSeconds: 10
checks:
  - id: variable
    points: 2
    conditions:
      - { command: <<k>> exec deployment/<<app>> -- printenv DATABASE_HOST, matches: ^db.<<elsewhere>>.example$ }
      - {
          object: deployment/<<app>>,
          field: spec.template.spec.containers.*.env.*.valueFrom.configMapKeyRef.name,
          equals: <<app>>,
        }
  - id: file
    points: 2
    conditions:
      - { command: <<k>> exec deployment/<<other>> -- cat /etc/api/key, matches: ^k-<<elsewhere>>$ }
      - { object: deployment/<<other>>, phrase: secret, cel: json.contains("<<other>>-key-<<suffix>>") }
solution: |
  <<k>> get pods,configmaps,secrets
  <<k>> events --types=Warning
  <<k>> describe configmap <<app>>
  <<k>> get deployment <<app>> -o yaml | sed 's/key: <<key.wrong>>/key: <<key.right>>/' | <<k>> replace -f -
  <<k>> patch deployment <<other>> -p '{"spec":{"template":{"spec":{"volumes":[{"name":"key","secret":{"secretName":"<<other>>-key-<<suffix>>"}}]}}}}'
right:
  with-a-json-patch:
    replace:
      "<<k>> get deployment <<app>> -o yaml | sed 's/key: <<key.wrong>>/key: <<key.right>>/' | <<k>> replace -f -": "<<k>> patch deployment <<app>> --type=json -p '- { op: replace, path: /spec/template/spec/containers/0/env/0/valueFrom/configMapKeyRef/key, value: <<key.right>> }'"
wrong:
  marked-optional: { replace: { '"secretName":"<<other>>-key-<<suffix>>"': '"optional":true' }, fails: file }
  literal-value: { append: <<k>> set env deployment/<<app>> DATABASE_HOST=db.<<elsewhere>>.example, fails: variable }
