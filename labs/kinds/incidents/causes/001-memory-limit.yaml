version: 1
area: workloads
chapter: resources
symptom: rollout
touches: [api]
variables:
  limit: [32Mi, 40Mi, 48Mi]
change:
  - kubectl -n <<ns>> set resources deployment/<<api>> --requests=memory=<<limit>> --limits=memory=<<limit>>
  - kubectl -n <<ns>> annotate deployment/<<api>> kubernetes.io/change-cause='Change OPS-<<changeNumber>>1'
diagnosis:
  - { run: kubectl -n <<ns>> get pods, shows: OOMKilled|CrashLoopBackOff }
  - run: kubectl -n <<ns>> describe pods -l app=<<api>> | grep -E '^Name:|Reason:|memory:'
    shows: OOMKilled|<<limit>>
solution:
  - kubectl -n <<ns>> set resources deployment/<<api>> --requests=memory=96Mi --limits=memory=192Mi
right:
  roll-back: [kubectl -n <<ns>> rollout undo deployment/<<api>>]
wrong:
  no-limit:
    commands:
      - kubectl -n <<ns>> delete resourcequota compute
      - >-
        kubectl -n <<ns>> patch deployment <<api>> --type=json
        -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/limits"}]'
    fails: protections
    loses: limits.memory
    when: { object: deployment/<<api>>, cel: '!json.contains("\"limits\":")' }
  more-replicas:
    commands: [kubectl -n <<ns>> scale deployment/<<api>> --replicas=3]
    fails: restored
    when: { object: deployment/<<api>>, cel: object.spec.replicas > 2 }
