version: 1
area: configuration
chapter: dns
symptom: degraded
touches: [api]
change:
  - kubectl -n <<ns>> expose service <<db>> --name=database
exposedBy:
  - kubectl -n <<ns>> delete $(kubectl -n <<ns>> get pods -l app=<<api>> -o name | head -1)
diagnosis:
  - { run: kubectl -n <<ns>> get pods, shows: ^<<api>>-.* (Error|CrashLoopBackOff) }
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=1, shows: DATABASE_PORT }
  - { run: kubectl -n <<ns>> get services, shows: "^database " }
solution:
  - kubectl -n <<ns>> patch deployment <<api>> -p '{"spec":{"template":{"spec":{"enableServiceLinks":false}}}}'
right:
  set-the-port: [kubectl -n <<ns>> set env deployment/<<api>> DATABASE_PORT=5432]
  delete-the-service: [kubectl -n <<ns>> delete service database]
wrong:
  restart:
    commands: [kubectl -n <<ns>> rollout restart deployment/<<api>>]
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.contains("<<api>> restarted"))' }
