covers: { ckad: environment/service-accounts }
chapter: images
variables:
  k: kubectl -n <<namespace>>
  registry: registry.<<elsewhere>>.example
  password: [pull-4417, pull-9052, pull-6638]
  secret: [registry-login, pull-credentials, image-access]
  image: <<registry>>/<<namespace>>/<<app>>:4.2
cluster:
  registries: [{ host: <<registry>>, accounts: [{ username: deploy, password: <<password>> }] }]
setUp:
  - docker login <<registry>> -u deploy -p <<password>>
  - echo FROM nginx:1.27 | docker build -q --push -t <<image>> -
  - docker rmi <<image>> && docker logout <<registry>>
  - <<k>> create deployment <<app>> --image=<<image>>
  - sleep 3
mayChange: [Deployment <<namespace>>/<<app>>]
durationSeconds: 20
checks:
  - id: secret
    conditions:
      - { object: secret/<<secret>>, field: type, equals: kubernetes.io/dockerconfigjson }
      - { command: "<<k>> get secret <<secret>> -o jsonpath='{.data.*}' | base64 -d", contains: <<registry>> }
  - id: account
    points: 2
    conditions:
      - { object: serviceaccount/<<app>>, field: imagePullSecrets.*.name, equals: <<secret>> }
      - { object: serviceaccount/<<app>>, field: automountServiceAccountToken, equals: false }
  - id: running
    points: 2
    conditions:
      - { object: deployment/<<app>>, field: spec.template.spec.serviceAccountName, equals: <<app>> }
      - { object: deployment/<<app>>, field: spec.template.spec.containers.*.image, equals: <<image>> }
      - { command: <<k>> rollout status deployment/<<app>> --watch=false, contains: successfully rolled out }
      - { object: deployment/<<app>>, field: status.readyReplicas, equals: 1 }
solution: |
  <<k>> create secret docker-registry <<secret>> --docker-server=<<registry>> --docker-username=deploy --docker-password=<<password>>
  <<k>> create serviceaccount <<app>>
  <<k>> patch serviceaccount <<app>> -p '{"imagePullSecrets":[{"name":"<<secret>>"}],"automountServiceAccountToken":false}'
  <<k>> set serviceaccount deployment <<app>> <<app>>
right:
  server-as-a-url: { replace: { --docker-server=: "--docker-server=https://" } }
wrong:
  default-server: { replace: { " --docker-server=<<registry>>": "" }, fails: running }
  token-mounted: { replace: { ":false": ":true" }, fails: account }
