version: 1
since: 3
shape: queue
area: workloads
chapter: deployments
symptom: late
touches: [worker]
change:
  - kubectl -n <<workerNs>> set image deployment/<<worker>> worker=workbook.example/tea-shop:1.2
  - kubectl -n <<workerNs>> annotate deployment/<<worker>> kubernetes.io/change-cause='Release 1.2' --overwrite
  - kubectl -n <<workerNs>> rollout status deployment/<<worker>> --timeout=60s
  - kubectl -n <<workerNs>> set resources deployment/<<worker>> --limits=memory=160Mi
  - kubectl -n <<workerNs>> annotate deployment/<<worker>> kubernetes.io/change-cause='Change OPS-<<changeNumber>>4' --overwrite
diagnosis:
  - { run: <<backlog>>, shows: '"waiting":[1-9]' }
  - { run: <<workerLogs>>, shows: starting worker 1.2 }
  - { run: kubectl -n <<workerNs>> exec deployment/<<worker>> -- wget -qO- localhost:8080/ready, shows: "503" }
  - { run: kubectl -n <<workerNs>> rollout history deployment/<<worker>>, shows: Release }
solution:
  - kubectl -n <<workerNs>> set image deployment/<<worker>> worker=workbook.example/tea-shop:1.0
right:
  first-revision: [kubectl -n <<workerNs>> rollout undo deployment/<<worker>> --to-revision=1]
wrong:
  one-step-back:
    commands: [kubectl -n <<workerNs>> rollout undo deployment/<<worker>>]
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.contains("/<<worker>> rolled back"))' }
  more-workers:
    commands: [kubectl -n <<workerNs>> scale deployment/<<worker>> --replicas=5]
    fails: restored
    when: { object: deployment/<<worker>>, namespace: <<workerNs>>, cel: object.spec.replicas > 3 }
