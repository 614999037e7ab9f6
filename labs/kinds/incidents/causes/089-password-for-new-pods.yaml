version: 1
since: 3
shape: schedule
area: configuration
chapter: configuration
symptom: stale
touches: [api, db]
change:
  - kubectl -n <<ns>> patch secret <<db>>-credentials -p "{\"data\":{\"password\":\"$(echo <<dbPassword>> | base64)\"}}"
diagnosis:
  - { run: <<reportLogs>>, shows: password authentication failed }
  - { run: kubectl -n <<ns>> exec deployment/<<api>> -- printenv DATABASE_PASSWORD, shows: <<dbPassword>> }
  - run: kubectl -n <<ns>> get secret <<db>>-credentials -o json | jq '.data.password | @base64d'
    shows: '\\n'
solution:
  - kubectl -n <<ns>> patch secret <<db>>-credentials -p '{"stringData":{"password":"<<dbPassword>>"}}'
wrong:
  second-secret:
    commands:
      - kubectl -n <<ns>> create secret generic <<cronJob>>-login --from-literal=PASSWORD=<<dbPassword>>
      - kubectl -n <<ns>> set env cronjob/<<cronJob>> --from=secret/<<cronJob>>-login --prefix=DATABASE_
    fails: lasting
    when: { object: cronjob/<<cronJob>>, cel: '!json.contains("\"key\":\"password\",\"name\":\"<<db>>-credentials")' }
