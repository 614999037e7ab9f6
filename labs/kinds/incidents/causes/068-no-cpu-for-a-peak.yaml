version: 1
since: 2
area: workloads
chapter: resources
symptom: peaks
needs: [worker]
touches: [worker]
isDormant: true
variables:
  cpuLimit: [100m, 110m]
change:
  - kubectl -n <<workerNs>> set resources deployment/<<worker>> --limits=cpu=<<cpuLimit>>
  - kubectl -n <<workerNs>> annotate deployment/<<worker>> kubernetes.io/change-cause='Change OPS-<<changeNumber>>8' --overwrite
  - kubectl -n <<workerNs>> rollout status deployment/<<worker>> --timeout=60s
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=60 --ignore-errors | grep "ERROR GET", shows: did not respond }
  - run: kubectl -n <<workerNs>> exec deployment/<<worker>> -- cat /sys/fs/cgroup/cpu.stat
    shows: "^(nr_throttled|throttled_usec) [1-9]"
  - { run: kubectl -n <<workerNs>> describe deployment <<worker>> | grep -A 2 Limits, shows: <<cpuLimit>> }
solution:
  - kubectl -n <<workerNs>> set resources deployment/<<worker>> --limits=cpu=1
right:
  old-limit: [kubectl -n <<workerNs>> set resources deployment/<<worker>> --limits=cpu=500m]
wrong:
  autoscaler:
    commands: [kubectl -n <<workerNs>> autoscale deployment/<<worker>> --max=6]
    fails: restored
    when: { objects: horizontalpodautoscalers, namespace: <<workerNs>>, cel: size(objects) > 0 }
  just-enough:
    commands: [kubectl -n <<workerNs>> set resources deployment/<<worker>> --limits=cpu=200m]
    fails: restored
    when:
      object: deployment/<<worker>>
      namespace: <<workerNs>>
      cel: object.spec.template.spec.containers[0].resources.?limits.?cpu.orValue("").matches("^(1[2-9].|2[0-2].)m$")
