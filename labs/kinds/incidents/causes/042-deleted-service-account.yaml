version: 1
area: rbac
chapter: access
symptom: errors
touches: [rbac, api]
change:
  - kubectl -n <<ns>> delete serviceaccount <<api>>
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=2, shows: Unauthorized }
  - { run: kubectl -n <<ns>> describe deployment <<api>> | grep Account, shows: <<api>> }
  - { run: kubectl -n <<ns>> get serviceaccounts, shows: ^default }
solution:
  - kubectl -n <<ns>> create serviceaccount <<api>>
  - kubectl -n <<ns>> rollout restart deployment/<<api>>
right:
  another-account:
    - kubectl -n <<ns>> create serviceaccount backend
    - kubectl -n <<ns>> create rolebinding backend --role=settings-reader --serviceaccount=<<ns>>:backend
    - kubectl -n <<ns>> set serviceaccount deployment/<<api>> backend
wrong:
  same-pods:
    commands: [kubectl -n <<ns>> create serviceaccount <<api>>]
    fails: restored
    when:
      holds: >-
        commands.exists(c, c.stdout.contains("serviceaccount/<<api>> created"))
        && !commands.exists(c, c.stdout.matches("/<<api>> restarted|pod .<<api>>-.* deleted"))
