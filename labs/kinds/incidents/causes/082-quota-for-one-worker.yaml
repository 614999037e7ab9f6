version: 1
since: 3
shape: queue
basedOn: 40
symptom: late
touches: [worker, namespace]
variables:
  hard: [200Mi, 240Mi]
change:
  - kubectl -n <<workerNs>> create quota compute --hard=limits.memory=<<hard>>
  - sleep 2
exposedBy:
  - kubectl -n <<workerNs>> delete pods -l app=<<worker>> --wait=false
waitSeconds: 80
diagnosis:
  - { run: kubectl -n <<workerNs>> get deployments, shows: 1/3 }
  - { run: kubectl -n <<workerNs>> events --types=Warning | tail -1, shows: exceeded quota }
  - { run: kubectl -n <<workerNs>> describe resourcequota, shows: <<hard>> }
solution:
  - &raise kubectl -n <<workerNs>> patch resourcequota compute -p '{"spec":{"hard":{"limits.memory":"1Gi"}}}'
  - <<restartWorkers>>
right:
  wait-for-the-retry: [*raise]
wrong:
  delete-it:
    commands: [kubectl -n <<workerNs>> delete resourcequota compute]
    fails: protections
    loses: ResourceQuota
    when: { objects: resourcequotas, namespace: <<workerNs>>, cel: size(objects) == 0 }
