version: 1
area: scheduling
chapter: scheduling-methods
symptom: rollout
touches: [api, nodes]
change:
  - >-
    kubectl -n <<ns>> patch deployment <<api>> -p '{"metadata":{"annotations":{"kubernetes.io/change-cause":"Change OPS-<<changeNumber>>5"}},
    "spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}},"template":{"spec":{"affinity":{"podAntiAffinity":
    {"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"app":"<<api>>"}}}]}}}}}}'
  - kubectl -n <<ns>> rollout status deployment/<<api>> --timeout=60s
  - >-
    kubectl -n <<ns>> patch deployment <<api>> -p '{"metadata":{"annotations":{"kubernetes.io/change-cause":"Release <<nextVersion>>"}},
    "spec":{"strategy":{"rollingUpdate":{"maxSurge":1,"maxUnavailable":0}},
    "template":{"spec":{"containers":[{"name":"api","image":"workbook.example/api:<<nextVersion>>"}]}}}}'
waitSeconds: 5
diagnosis:
  - { run: kubectl -n <<ns>> get pods -l app=<<api>> -o wide, shows: Pending }
  - { run: kubectl -n <<ns>> events --types=Warning | grep Scheduling | tail -1, shows: anti-affinity }
  - { run: kubectl -n <<ns>> describe deployment <<api>> | grep Strategy, shows: 0 max unavailable }
solution:
  - >-
    kubectl -n <<ns>> patch deployment <<api>>
    -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}'
right:
  spread-constraint:
    - >-
      kubectl -n <<ns>> patch deployment <<api>> -p '{"spec":{"template":{"spec":{"affinity":null,"topologySpreadConstraints":
      [{"maxSkew":1,"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway","labelSelector":{"matchLabels":{"app":"<<api>>"}}}]}}}}'
    - kubectl -n <<ns>> delete pods -l app=<<api>>
    - sleep 10
    - kubectl -n <<ns>> delete replicasets -l app=<<api>>
wrong:
  no-rule:
    commands:
      - kubectl -n <<ns>> patch deployment <<api>> -p '{"spec":{"template":{"spec":{"affinity":null}}}}'
    fails: protections
    loses: spread
    when: { object: deployment/<<api>>, cel: '!json.matches("\"(podAntiAffinity|topologySpreadConstraints)\":")' }
