version: 1
area: policies
chapter: isolation
symptom: timeouts
touches: [policies, api]
change:
  - >-
    kubectl -n <<ns>> patch networkpolicy <<api>> --type=json
    -p '[{"op":"replace","path":"/spec/ingress/0/ports/0/port","value":<<apiServicePort>>}]'
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<web>> --tail=2 --ignore-errors, shows: upstream timed out }
  - { run: kubectl -n <<ns>> describe networkpolicy <<api>>, shows: To Port }
  - { run: kubectl -n <<ns>> describe service <<api>>, shows: ^TargetPort }
solution:
  - >-
    kubectl -n <<ns>> patch networkpolicy <<api>> --type=json
    -p '[{"op":"replace","path":"/spec/ingress/0/ports/0/port","value":<<apiPort>>}]'
right:
  named-port:
    - >-
      kubectl -n <<ns>> patch networkpolicy <<api>> --type=json
      -p '[{"op":"replace","path":"/spec/ingress/0/ports/0/port","value":"http"}]'
wrong:
  delete-it:
    commands: [kubectl -n <<ns>> delete networkpolicy <<api>>]
    fails: restored
    when: { object: networkpolicy/<<api>>, absent: true }
