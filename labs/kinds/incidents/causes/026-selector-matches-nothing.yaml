version: 1
area: services
chapter: services
symptom: errors
touches: [api, policies]
variables:
  label: [{ key: track, value: stable }, { key: color, value: blue }, { key: tier, value: backend }]
change:
  - kubectl -n <<ns>> patch service <<api>> -p '{"spec":{"selector":{"<<label.key>>":"<<label.value>>"}}}'
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<web>> --tail=2 --ignore-errors, shows: Connection refused }
  - { run: kubectl -n <<ns>> describe service <<api>>, shows: ^Selector|^Endpoints }
  - { run: kubectl -n <<ns>> get pods -l app=<<api>> --show-labels, shows: app=<<api>> }
solution:
  - kubectl -n <<ns>> set selector service <<api>> app=<<api>>
right:
  label-the-template:
    - >-
      kubectl -n <<ns>> patch deployment <<api>>
      -p '{"spec":{"template":{"metadata":{"labels":{"<<label.key>>":"<<label.value>>"}}}}}'
completedWhen: { object: deployment/<<api>>, cel: '"<<label.key>>" in object.spec.template.metadata.labels' }
wrong:
  label-the-pods:
    commands: [kubectl -n <<ns>> label pods -l app=<<api>> <<label.key>>=<<label.value>>]
    fails: lasting
    when: { holds: 'commands.exists(c, c.stdout.matches("pod/.* labeled"))' }
