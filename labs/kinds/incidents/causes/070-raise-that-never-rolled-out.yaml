version: 1
since: 2
area: workloads
chapter: deployments
symptom: peaks
touches: [api]
isDormant: true
variables:
  limit: [40, 50, 100]
change:
  - kubectl -n <<ns>> set env deployment/<<api>> RATE_LIMIT=2
  - kubectl -n <<ns>> rollout status deployment/<<api>> --timeout=60s
  - kubectl -n <<ns>> rollout pause deployment/<<api>>
  - kubectl -n <<ns>> set env deployment/<<api>> RATE_LIMIT=<<limit>>
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=60 --ignore-errors | grep "ERROR GET", shows: RATE_LIMIT=2 }
  - { run: kubectl -n <<ns>> describe deployment <<api>> | grep -E 'RATE_LIMIT|Paused', shows: RATE_LIMIT|Paused }
solution:
  - kubectl -n <<ns>> rollout resume deployment/<<api>>
wrong:
  delete-pods:
    commands: [kubectl -n <<ns>> delete pods -l app=<<api>>]
    fails: restored
    when:
      holds: >-
        commands.exists(c, c.stdout.matches("pod .<<api>>-.* deleted"))
        && cluster.deployments.exists(d, d.spec.?paused.orValue(false))
