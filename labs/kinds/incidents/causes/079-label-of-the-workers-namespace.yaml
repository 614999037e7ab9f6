version: 1
since: 3
shape: queue
basedOn: 35
symptom: late
touches: [policies, namespace]
change:
  - kubectl label namespace <<workerNs>> team=<<newTeam>> --overwrite
diagnosis:
  - { run: <<workerLogs>>, shows: timed out }
  - { run: kubectl -n <<ns>> describe networkpolicy <<queue>>, shows: team=<<workerTeam>> }
  - { run: kubectl get namespace <<workerNs>> --show-labels, shows: team=<<newTeam>> }
solution:
  - >-
    kubectl -n <<ns>> patch networkpolicy <<queue>> --type=json -p '[{"op":"replace",
    "path":"/spec/ingress/0/from/1/namespaceSelector/matchLabels","value":{"kubernetes.io/metadata.name":"<<workerNs>>"}}]'
completedWhen:
  object: networkpolicy/<<queue>>
  cel: '!json.contains("\"team\":\"<<workerTeam>>\"")'
right:
  old-label: [kubectl label namespace <<workerNs>> team=<<workerTeam>> --overwrite]
wrong:
  anyone:
    commands:
      - kubectl -n <<ns>> patch networkpolicy <<queue>> --type=json -p '[{"op":"remove","path":"/spec/ingress/0/from"}]'
    fails: protections
    loses: traffic to <<queue>>
    when:
      {
        objects: networkpolicies,
        cel: "objects.exists(p, p.spec.?ingress.orValue([]).exists(rule, !has(rule.from) && rule.ports[0].port == 6379))",
      }
