version: 1
since: 3
shape: leader
area: policies
chapter: isolation
symptom: unreadable
touches: [policies]
change:
  - kubectl -n <<ns>> patch networkpolicy <<db>> --type=json -p '[{"op":"remove","path":"/spec/ingress/0/from/1"}]'
diagnosis:
  - { run: kubectl -n <<ns>> logs <<replicas>>-0 --tail=2, shows: Timeout connecting }
  - { run: kubectl -n <<ns>> describe networkpolicy <<db>>, shows: PodSelector }
solution:
  - >-
    kubectl -n <<ns>> patch networkpolicy <<db>> --type=json
    -p '[{"op":"add","path":"/spec/ingress/0/from/-","value":{"podSelector":{"matchLabels":{"app":"<<replicas>>"}}}}]'
wrong:
  every-pod:
    commands:
      - >-
        kubectl -n <<ns>> patch networkpolicy <<db>> --type=json
        -p '[{"op":"add","path":"/spec/ingress/0/from/-","value":{"podSelector":{}}}]'
    fails: protections
    loses: traffic to <<db>>
    when: { object: networkpolicy/<<db>>, cel: 'json.contains("\"podSelector\":{}")' }
