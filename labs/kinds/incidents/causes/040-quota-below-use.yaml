version: 1
area: policies
chapter: isolation
movedTo: pod-security
symptom: degraded
touches: [namespace, web, api, db, cache]
variables:
  hard: [600Mi, 614Mi, 640Mi]
change:
  - kubectl -n <<ns>> patch resourcequota compute -p '{"spec":{"hard":{"limits.memory":"<<hard>>"}}}'
  - sleep 2
exposedBy:
  - kubectl -n <<ns>> delete $(kubectl -n <<ns>> get pods -l app=<<web>> -o name | head -1)
diagnosis:
  - { run: kubectl -n <<ns>> get deployments, shows: 1/2 }
  - { run: kubectl -n <<ns>> events --types=Warning | tail -1, shows: exceeded quota }
  - { run: kubectl -n <<ns>> describe resourcequota, shows: <<hard>> }
solution:
  - kubectl -n <<ns>> patch resourcequota compute -p '{"spec":{"hard":{"limits.memory":"6Gi"}}}'
right:
  recreate:
    - kubectl -n <<ns>> delete resourcequota compute
    - kubectl -n <<ns>> create quota budget --hard=requests.cpu=3,limits.memory=2Gi
wrong:
  delete-it:
    commands: [kubectl -n <<ns>> delete resourcequota compute]
    fails: protections
    loses: ResourceQuota
    when: { objects: resourcequotas, cel: size(objects) == 0 }
