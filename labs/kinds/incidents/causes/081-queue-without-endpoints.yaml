version: 1
since: 3
shape: queue
basedOn: 26
symptom: missing
touches: [queue, policies]
variables:
  client: <<api>>
  api: <<queue>>
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<client>> --tail=2, shows: connection refused }
  - { run: kubectl -n <<ns>> describe service <<queue>>, shows: ^Selector|^Endpoints }
  - { run: kubectl -n <<ns>> get pods -l app=<<queue>> --show-labels, shows: app=<<queue>> }
solution:
  - kubectl -n <<ns>> set selector service <<queue>> app=<<queue>>
  - <<resendLost>>
right:
  label-the-template:
    - >-
      kubectl -n <<ns>> patch statefulset <<queue>>
      -p '{"spec":{"template":{"metadata":{"labels":{"<<label.key>>":"<<label.value>>"}}}}}'
    - kubectl -n <<ns>> rollout status statefulset/<<queue>>
    - <<resendLost>>
completedWhen: { object: statefulset/<<queue>>, cel: '"<<label.key>>" in object.spec.template.metadata.labels' }
