version: 1
area: scheduling
chapter: scheduling-methods
symptom: degraded
touches: [web, nodes]
variables:
  pool: [general, frontend, standard]
change:
  - kubectl label nodes worker-1 worker-2 pool=<<pool>>
  - kubectl -n <<ns>> patch deployment <<web>> -p '{"spec":{"template":{"spec":{"nodeSelector":{"pool":"<<pool>>"}}}}}'
  - kubectl -n <<ns>> rollout status deployment/<<web>> --timeout=60s
  - kubectl label nodes worker-1 worker-2 pool- example.com/pool=<<pool>>
  - sleep 4
exposedBy:
  - kubectl -n <<ns>> delete $(kubectl -n <<ns>> get pods -l app=<<web>> -o name | head -1)
waitSeconds: 5
diagnosis:
  - { run: kubectl -n <<ns>> events --types=Warning | grep Scheduling, shows: node affinity/selector }
  - { run: kubectl -n <<ns>> describe deployment <<web>> | grep Node-Selectors, shows: pool=<<pool>> }
  - { run: kubectl describe nodes | grep pool, shows: example.com/pool }
solution:
  - >-
    kubectl -n <<ns>> patch deployment <<web>>
    -p '{"spec":{"template":{"spec":{"nodeSelector":{"pool":null,"example.com/pool":"<<pool>>"}}}}}'
right:
  old-label: [kubectl label nodes worker-1 worker-2 pool=<<pool>>]
wrong:
  tolerate-everything:
    commands:
      - >-
        kubectl -n <<ns>> patch deployment <<web>>
        -p '{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists"}]}}}}'
    fails: restored
    when: { object: deployment/<<web>>, cel: has(object.spec.template.spec.tolerations) }
