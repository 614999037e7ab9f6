version: 1
since: 2
area: services
chapter: load-balancing
symptom: slow
touches: [web, api, policies]
variables:
  next: [<<api>>-green, <<api>>-next]
change:
  - kubectl -n <<ns>> expose deployment <<api>> --name=<<next>> --port=<<apiServicePort>> --target-port=9443
  - >-
    kubectl -n <<ns>> get configmap <<web>>-nginx -o json | jq '.data["default.conf"] |= "upstream backend {\n  server <<next>>:<<apiServicePort>>;\n  server <<api>>:<<apiServicePort>>;\n}\n" + sub("http://<<api>>:<<apiServicePort>>"; "http://backend")'
    | kubectl replace -f -
exposedBy:
  - kubectl -n <<ns>> rollout restart deployment/<<web>>
  - kubectl -n <<ns>> rollout status deployment/<<web>> --timeout=60s
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<web>> --ignore-errors | grep error, shows: upstream timed out }
  - { run: kubectl -n <<ns>> describe configmap <<web>>-nginx | grep -A 3 upstream, shows: <<next>> }
  - { run: kubectl -n <<ns>> describe service <<next>>, shows: "9443" }
solution:
  - >-
    kubectl -n <<ns>> get configmap <<web>>-nginx -o json | jq '.data["default.conf"] |= sub("  server <<next>>.*"; "")'
    | kubectl replace -f -
  - kubectl -n <<ns>> rollout restart deployment/<<web>>
right:
  correct-the-port:
    - >-
      kubectl -n <<ns>> patch service <<next>> --type=json
      -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":"http"}]'
wrong:
  delete-the-service:
    commands: [kubectl -n <<ns>> delete service <<next>>]
    fails: restored
    when:
      holds: >-
        commands.exists(c, c.stdout.matches("service .<<next>>. deleted"))
        && !commands.exists(c, c.stdout.contains("configmap/<<web>>-nginx"))
