version: 1
since: 2
area: configuration
chapter: configuration
symptom: intermittent
touches: [api]
variables:
  name: [<<dbName>>_v2, <<dbName>>_prod]
change:
  - kubectl -n <<ns>> patch configmap <<api>>-config -p '{"data":{"DATABASE_NAME":"<<name>>"}}'
exposedBy:
  - kubectl -n <<ns>> delete $(kubectl -n <<ns>> get pods -l app=<<api>> -o name | head -1)
diagnosis:
  - run: for i in $(seq 20); do <<request>> -f > /dev/null || break; done; kubectl -n <<ns>> logs -l app=<<api>> --prefix --tail=2 --ignore-errors
    shows: does not exist
  - run: for pod in $(kubectl -n <<ns>> get pods -l app=<<api>> -o name); do kubectl -n <<ns>> exec $pod -- printenv DATABASE_NAME; done
    shows: <<name>>
  - { run: kubectl -n <<ns>> get configmap <<api>>-config -o yaml | grep DATABASE_NAME, shows: <<name>> }
solution:
  - kubectl -n <<ns>> patch configmap <<api>>-config -p '{"data":{"DATABASE_NAME":"<<dbName>>"}}'
  - kubectl -n <<ns>> rollout restart deployment/<<api>>
right:
  override: [kubectl -n <<ns>> set env deployment/<<api>> DATABASE_NAME=<<dbName>>]
wrong:
  restart:
    commands: [kubectl -n <<ns>> rollout restart deployment/<<api>>]
    fails: restored
    when:
      holds: >-
        commands.exists(c, c.stdout.contains("<<api>> restarted"))
        && !commands.exists(c, c.stdout.contains("configmap/<<api>>-config"))
