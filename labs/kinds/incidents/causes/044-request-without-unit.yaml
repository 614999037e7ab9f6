version: 1
area: scheduling
chapter: resources
symptom: rollout
stuck: <<worker>>
needs: [worker]
touches: [worker]
variables:
  cores: [150, 200, 250]
change:
  - kubectl -n <<workerNs>> set resources deployment/<<worker>> --requests=cpu=<<cores>> --limits=cpu=500
  - kubectl -n <<workerNs>> annotate deployment/<<worker>> kubernetes.io/change-cause='Change OPS-<<changeNumber>>7'
waitSeconds: 5
diagnosis:
  - { run: kubectl -n <<workerNs>> get pods, shows: Pending }
  - { run: kubectl -n <<workerNs>> events --types=Warning, shows: Insufficient cpu }
  - { run: kubectl -n <<workerNs>> describe deployment <<worker>> | grep -A 1 Requests, shows: <<cores>>$ }
solution:
  - kubectl -n <<workerNs>> set resources deployment/<<worker>> --requests=cpu=<<cores>>m --limits=cpu=500m
right:
  roll-back: [kubectl -n <<workerNs>> rollout undo deployment/<<worker>>]
wrong:
  no-requests:
    commands:
      - >-
        kubectl -n <<workerNs>> patch deployment <<worker>> --type=json
        -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources"}]'
    fails: protections
    loses: <<worker>> requests
    when: { object: deployment/<<worker>>, namespace: <<workerNs>>, cel: '!json.contains("\"requests\":")' }
