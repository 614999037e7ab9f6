version: 1
since: 2
area: workloads
chapter: resources
symptom: slow
needs: [worker]
touches: [worker]
variables:
  cpuLimit: [40m, 50m]
change:
  - >-
    kubectl -n <<workerNs>> patch $(kubectl -n <<workerNs>> get pods -l app=<<worker>> -o name | tail -1) --subresource=resize
    -p '{"spec":{"containers":[{"name":"worker","resources":{"requests":{"cpu":"20m"},"limits":{"cpu":"<<cpuLimit>>"}}}]}}'
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=8 --ignore-errors | grep WARN, shows: slow call }
  - run: kubectl -n <<workerNs>> exec deployment/<<worker>> -- cat /sys/fs/cgroup/cpu.stat
    shows: "^(nr_throttled|throttled_usec) [1-9]"
  - {
      run: "kubectl -n <<workerNs>> describe deployments,pods -l app=<<worker>> | grep -A 1 Limits",
      shows: <<cpuLimit>>,
    }
solution:
  - kubectl -n <<workerNs>> rollout restart deployment/<<worker>>
right:
  resize-it-back:
    - >-
      kubectl -n <<workerNs>> patch $(kubectl -n <<workerNs>> get pods -l app=<<worker>> -o name) --subresource=resize
      -p '{"spec":{"containers":[{"name":"worker","resources":{"limits":{"cpu":"500m"}}}]}}'
curedBy: [restart-everything]
wrong:
  more-api-replicas:
    commands: [kubectl -n <<ns>> scale deployment/<<api>> --replicas=5]
    fails: restored
    when: { object: deployment/<<api>>, cel: object.spec.replicas > 2 }
