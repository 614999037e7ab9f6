version: 1
since: 3
shape: schedule
basedOn: 35
symptom: stale
touches: [policies, namespace]
variables:
  worker: <<recipient>>
  workerNs: <<recipientNs>>
diagnosis:
  - { run: <<reportLogs>>, shows: timed out }
  - { run: kubectl -n <<recipientNs>> describe networkpolicies, shows: team=<<team>> }
  - { run: kubectl get namespace <<ns>> --show-labels, shows: team=<<newTeam>> }
# The recipient's policy belongs to another team.
solution:
  - kubectl label namespace <<ns>> team=<<team>> --overwrite
right: {}
