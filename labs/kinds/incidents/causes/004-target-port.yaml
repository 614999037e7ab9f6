version: 1
area: services
chapter: services
symptom: timeouts
touches: [api]
variables:
  port: [8081, 8443, 9090]
change:
  - >-
    kubectl -n <<ns>> patch service <<api>> --type=json
    -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":<<port>>}]'
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<web>> --tail=2 --ignore-errors, shows: upstream timed out }
  - { run: kubectl -n <<ns>> get endpointslices -l kubernetes.io/service-name=<<api>>, shows: " <<port>> " }
  - { run: kubectl -n <<ns>> logs deployment/<<api>> | head -1, shows: ":<<apiPort>>" }
solution:
  - >-
    kubectl -n <<ns>> patch service <<api>> --type=json
    -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":"http"}]'
right:
  recreate:
    - kubectl -n <<ns>> delete service <<api>>
    - kubectl -n <<ns>> expose deployment <<api>> --port=<<apiServicePort>> --target-port=<<apiPort>>
    - kubectl -n <<ns>> rollout restart deployment/<<web>>
wrong:
  container-port:
    commands:
      - >-
        kubectl -n <<ns>> patch deployment <<api>> --type=json
        -p '[{"op":"add","path":"/spec/template/spec/containers/0/ports/-","value":{"containerPort":<<port>>}}]'
    fails: restored
    when:
      object: deployment/<<api>>
      cel: object.spec.template.spec.containers[0].ports.exists(p, p.containerPort == <<port>>)
