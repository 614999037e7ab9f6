version: 1
area: scheduling
chapter: maintenance
symptom: fragile
touches: [api, nodes]
variables:
  minimum: ["2", '"100%"']
  drain: --pod-selector app=<<api>> --delete-emptydir-data --timeout=30s
isDormant: true
change:
  - kubectl -n <<ns>> patch poddisruptionbudget <<api>> -p '{"spec":{"minAvailable":<<minimum>>}}'
  - kubectl drain <<node.other>> --pod-selector app=<<api>> --delete-emptydir-data --timeout=4s || true
  - kubectl uncordon <<node.other>>
waitSeconds: 5
mustSurvive:
  - kubectl drain worker-1 <<drain>> && kubectl uncordon worker-1
  - kubectl drain worker-2 <<drain>> && kubectl uncordon worker-2
diagnosis:
  - run: kubectl drain <<node.other>> --pod-selector app=<<api>> --delete-emptydir-data --timeout=4s --dry-run=server
    shows: disruption budget
  - { run: kubectl -n <<ns>> get poddisruptionbudgets, shows: " 0 " }
solution:
  - kubectl -n <<ns>> patch poddisruptionbudget <<api>> -p '{"spec":{"minAvailable":null,"maxUnavailable":1}}'
right:
  third-replica:
    - kubectl -n <<ns>> scale deployment/<<api>> --replicas=3
    - kubectl -n <<ns>> patch poddisruptionbudget <<api>> -p '{"spec":{"minAvailable":2}}'
wrong:
  delete-it:
    commands: [kubectl -n <<ns>> delete poddisruptionbudget <<api>>]
    fails: protections
    loses: PodDisruptionBudget
    when: { objects: poddisruptionbudgets, cel: size(objects) == 0 }
