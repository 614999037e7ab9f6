version: 1
since: 3
area: workloads
chapter: monitoring
symptom: degraded
touches: []
isFalseAlarm: true
atFault: [Deployment/<<other>>, Namespace/<<otherNs>>, ConfigMap/prometheus-rules, ReplicasUnavailable]
variables:
  other: [indexer, recommender, crawler]
  otherNs: [search, discovery]
change:
  - kubectl create namespace <<otherNs>>
  - kubectl -n <<otherNs>> create deployment <<other>> --image=workbook.example/<<other>>:0.<<minor>>.0
diagnosis:
  - { run: kubectl -n <<ns>> get deployments, shows: 2/2 }
  - { run: promtool query instant http://control-plane:30090 ALERTS, shows: deployment="<<other>>" }
  - run: kubectl -n monitoring describe configmap prometheus-rules | grep -A 1 ReplicasUnavailable
    shows: available < kube
solution:
  - report deployment/<<other>> 0%
wrong:
  delete-it:
    commands: [kubectl -n <<otherNs>> delete deployment <<other>>]
    fails: restored
    when: { objects: deployments, namespace: <<otherNs>>, cel: size(objects) == 0 }
