version: 1
since: 3
shape: leader
basedOn: 26
symptom: unreadable
touches: [replicas]
variables:
  api: <<replicas>>
diagnosis:
  - { run: <<apiLogs>> | tail -2, shows: connection refused }
  - { run: kubectl -n <<ns>> describe service <<replicas>>, shows: ^Selector|^Endpoints }
  - { run: kubectl -n <<ns>> get pods -l app=<<replicas>> --show-labels, shows: app=<<replicas>> }
right:
  label-the-template:
    - >-
      kubectl -n <<ns>> patch statefulset <<replicas>>
      -p '{"spec":{"template":{"metadata":{"labels":{"<<label.key>>":"<<label.value>>"}}}}}'
completedWhen: { object: statefulset/<<replicas>>, cel: '"<<label.key>>" in object.spec.template.metadata.labels' }
