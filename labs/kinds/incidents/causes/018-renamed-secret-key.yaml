version: 1
area: configuration
chapter: configuration
symptom: degraded
touches: [api, db]
variables:
  key: [user, login, db-user]
change:
  - >-
    kubectl -n <<ns>> patch secret <<db>>-credentials --type=json
    -p '[{"op":"move","from":"/data/username","path":"/data/<<key>>"}]'
exposedBy:
  - kubectl -n <<ns>> delete $(kubectl -n <<ns>> get pods -l app=<<api>> -o name | head -1)
diagnosis:
  - { run: kubectl -n <<ns>> get pods, shows: CreateContainerConfigError }
  - { run: kubectl -n <<ns>> events --types=Warning, shows: find key username }
  - { run: kubectl -n <<ns>> describe secret <<db>>-credentials, shows: "^<<key>>:" }
solution:
  - kubectl -n <<ns>> patch secret <<db>>-credentials -p '{"stringData":{"username":"<<dbUser>>"}}'
right:
  follow-the-rename:
    - >-
      kubectl -n <<ns>> get deployment/<<api>> statefulset/<<db>> -o yaml | sed 's/key: username/key: <<key>>/'
      | kubectl replace -f -
wrong:
  optional:
    commands:
      - >-
        kubectl -n <<ns>> patch deployment <<api>> -p '{"spec":{"template":{"spec":{"containers":[{"name":"api",
        "env":[{"name":"DATABASE_USER","valueFrom":{"secretKeyRef":{"optional":true}}}]}]}}}}'
    fails: restored
    when: { object: deployment/<<api>>, cel: 'json.contains("\"optional\":true")' }
  only-the-api:
    commands:
      - >-
        kubectl -n <<ns>> get deployment/<<api>> -o yaml | sed 's/key: username/key: <<key>>/' | kubectl replace -f -
    fails: lasting
    when: { object: deployment/<<api>>, cel: '!json.contains("\"key\":\"username\"")' }
