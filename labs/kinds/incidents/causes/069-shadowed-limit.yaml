version: 1
since: 2
area: configuration
chapter: configuration
symptom: peaks
touches: [api]
isDormant: true
variables:
  limit: [40, 50, 100]
change:
  - kubectl -n <<ns>> patch configmap <<api>>-config -p '{"data":{"RATE_LIMIT":"<<limit>>"}}'
  - kubectl -n <<ns>> patch secret <<api>>-secrets -p '{"stringData":{"RATE_LIMIT":"2"}}'
  - kubectl -n <<ns>> rollout restart deployment/<<api>>
  - kubectl -n <<ns>> rollout status deployment/<<api>> --timeout=60s
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=60 --ignore-errors | grep "ERROR GET", shows: RATE_LIMIT=2 }
  - { run: kubectl -n <<ns>> get configmap <<api>>-config -o yaml | grep RATE_LIMIT, shows: <<limit.text>> }
  - { run: kubectl -n <<ns>> describe secret <<api>>-secrets, shows: RATE_LIMIT }
solution:
  - kubectl -n <<ns>> patch secret <<api>>-secrets -p '{"data":{"RATE_LIMIT":null}}'
  - kubectl -n <<ns>> rollout restart deployment/<<api>>
right:
  override: [kubectl -n <<ns>> set env deployment/<<api>> RATE_LIMIT=<<limit>>]
wrong:
  raise-it-again:
    commands:
      - kubectl -n <<ns>> patch configmap <<api>>-config -p '{"data":{"RATE_LIMIT":"1000"}}'
      - kubectl -n <<ns>> rollout restart deployment/<<api>>
    fails: restored
    when: { object: configmap/<<api>>-config, cel: 'object.data[?"RATE_LIMIT"].orValue("") != "<<limit>>"' }
