version: 1
area: policies
chapter: isolation
symptom: timeouts
needs: [worker]
touches: [policies, namespace, worker]
variables:
  newTeam: [platform, product, core]
change:
  - kubectl label namespace <<ns>> team=<<newTeam>> --overwrite
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=2 --ignore-errors, shows: "worker: .*timed out" }
  - { run: kubectl -n <<workerNs>> describe networkpolicies, shows: team=<<team>> }
  - { run: kubectl get namespace <<ns>> --show-labels, shows: team=<<newTeam>> }
solution:
  - >-
    kubectl -n <<workerNs>> patch networkpolicy <<worker>> --type=json -p '[{"op":"replace",
    "path":"/spec/ingress/0/from/0/namespaceSelector/matchLabels","value":{"kubernetes.io/metadata.name":"<<ns>>"}}]'
completedWhen:
  object: networkpolicy/<<worker>>
  namespace: <<workerNs>>
  cel: '!json.contains("\"team\":\"<<team>>\"")'
right:
  old-label: [kubectl label namespace <<ns>> team=<<team>> --overwrite]
wrong:
  anyone:
    commands:
      - >-
        kubectl -n <<workerNs>> patch networkpolicy <<worker>> --type=json
        -p '[{"op":"remove","path":"/spec/ingress/0/from"}]'
    fails: protections
    loses: traffic to <<worker>>
    when:
      objects: networkpolicies
      namespace: <<workerNs>>
      cel: objects.exists(p, p.spec.?ingress.orValue([]).exists(rule, !has(rule.from)))
