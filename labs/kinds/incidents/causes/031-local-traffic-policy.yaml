version: 1
area: services
chapter: kube-proxy
symptom: intermittent
touches: [db, api, nodes]
change:
  - kubectl -n <<ns>> patch service <<db>> -p '{"spec":{"internalTrafficPolicy":"Local"}}'
diagnosis:
  - run: for i in $(seq 20); do <<request>> -f > /dev/null || break; done; kubectl -n <<ns>> logs -l app=<<api>> --prefix --tail=2
    shows: timed out
  - { run: kubectl -n <<ns>> get pods -o wide, shows: "^<<db>>-0 " }
  - { run: kubectl -n <<ns>> describe service <<db>>, shows: Local }
solution:
  - kubectl -n <<ns>> patch service <<db>> -p '{"spec":{"internalTrafficPolicy":"Cluster"}}'
right:
  only-prefer:
    - >-
      kubectl -n <<ns>> patch service <<db>>
      -p '{"spec":{"internalTrafficPolicy":null,"trafficDistribution":"PreferSameNode"}}'
wrong:
  more-replicas:
    commands: [kubectl -n <<ns>> scale deployment/<<api>> --replicas=4]
    fails: restored
    when: { object: deployment/<<api>>, cel: object.spec.replicas > 2 }
