version: 1
area: services
chapter: debugging
symptom: rollout
touches: [api]
change:
  - kubectl -n <<ns>> patch configmap <<api>>-config -p '{"data":{"LISTEN_ADDRESS":"127.0.0.1"}}'
exposedBy:
  - kubectl -n <<ns>> rollout restart deployment/<<api>>
diagnosis:
  - { run: kubectl -n <<ns>> events --types=Warning, shows: connection refused }
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=-1 | grep starting, shows: 127.0.0.1 }
  - { run: kubectl -n <<ns>> get configmap <<api>>-config -o yaml, shows: LISTEN_ADDRESS }
solution:
  - kubectl -n <<ns>> patch configmap <<api>>-config -p '{"data":{"LISTEN_ADDRESS":"0.0.0.0"}}'
  - kubectl -n <<ns>> rollout restart deployment/<<api>>
right:
  override: [kubectl -n <<ns>> set env deployment/<<api>> LISTEN_ADDRESS=0.0.0.0]
wrong:
  roll-back:
    commands: [kubectl -n <<ns>> rollout undo deployment/<<api>>]
    fails: lasting
    when: { holds: 'commands.exists(c, c.stdout.contains("<<api>> rolled back"))' }
