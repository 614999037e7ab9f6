version: 1
area: workloads
chapter: resources
symptom: outage
needs: [worker]
touches: [worker]
variables:
  cpuLimit: [10m, 15m, 20m]
change:
  - kubectl -n <<workerNs>> set resources deployment/<<worker>> --requests=cpu=<<cpuLimit>> --limits=cpu=<<cpuLimit>>
  - kubectl -n <<workerNs>> annotate deployment/<<worker>> kubernetes.io/change-cause='Change OPS-<<changeNumber>>6'
  - kubectl -n <<workerNs>> rollout status deployment/<<worker>> --timeout=60s
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=2 --ignore-errors, shows: did not respond }
  - run: kubectl -n <<workerNs>> exec deployment/<<worker>> -- cat /sys/fs/cgroup/cpu.stat
    shows: "^(nr_throttled|throttled_usec) [1-9]"
  - { run: kubectl -n <<workerNs>> describe deployment <<worker>> | grep -A 2 Limits, shows: <<cpuLimit>> }
solution:
  - kubectl -n <<workerNs>> set resources deployment/<<worker>> --requests=cpu=100m --limits=cpu=500m
right:
  no-cpu-limit:
    - >-
      kubectl -n <<workerNs>> patch deployment <<worker>> --type=json
      -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/limits/cpu"}]'
wrong:
  more-replicas:
    commands: [kubectl -n <<workerNs>> scale deployment/<<worker>> --replicas=2]
    fails: restored
    when: { object: deployment/<<worker>>, namespace: <<workerNs>>, cel: object.spec.replicas > 1 }
