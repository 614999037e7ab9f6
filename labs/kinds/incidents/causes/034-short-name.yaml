version: 1
area: dns
chapter: dns
symptom: errors
needs: [worker]
touches: [api, worker]
change:
  - kubectl -n <<ns>> patch configmap <<api>>-config -p '{"data":{"WORKER_URL":"http://<<worker>>/jobs"}}'
exposedBy:
  - kubectl -n <<ns>> rollout restart deployment/<<api>>
  - kubectl -n <<ns>> rollout status deployment/<<api>> --timeout=60s
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=2, shows: cannot resolve <<worker>> }
  - { run: kubectl get services -A, shows: "^<<workerNs>> " }
  - { run: kubectl -n <<ns>> exec deployment/<<api>> -- cat /etc/resolv.conf, shows: ^search }
solution:
  - kubectl -n <<ns>> patch configmap <<api>>-config -p '{"data":{"WORKER_URL":"http://<<worker>>.<<workerNs>>/jobs"}}'
  - kubectl -n <<ns>> rollout restart deployment/<<api>>
right:
  external-name:
    - kubectl -n <<ns>> create service externalname <<worker>> --external-name=<<worker>>.<<workerNs>>.svc.cluster.local
wrong:
  local-service:
    commands: [kubectl -n <<ns>> create service clusterip <<worker>> --tcp=80:<<workerPort>>]
    fails: restored
    when: { object: service/<<worker>>, cel: has(object.spec.selector) }
