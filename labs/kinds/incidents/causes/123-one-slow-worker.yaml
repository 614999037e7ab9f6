version: 1
since: 3
shape: queue
area: policies
chapter: resources
symptom: now-and-then
touches: [worker, receipts]
# The slow worker needs longer for a receipt than its grace period.
excuses: [interrupted]
isDormant: true
variables:
  cpuLimit: [18m, 20m]
change:
  - kubectl -n <<workerNs>> set resources deployment/<<worker>> --requests=cpu=10m
  - &ready kubectl -n <<workerNs>> rollout status deployment/<<worker>> --timeout=60s
  - sleep 3
  - |-
    kubectl -n <<workerNs>> create -f - <<'EOF'
    apiVersion: v1
    kind: LimitRange
    metadata: { name: defaults }
    spec: { limits: [{ type: Container, default: { cpu: <<cpuLimit>>, memory: 128Mi } }] }
    EOF
  - kubectl -n <<workerNs>> delete $(kubectl -n <<workerNs>> get pods -l app=<<worker>> -o name | head -1)
  - *ready
waitSeconds: 130
diagnosis:
  - { run: kubectl -n <<workerNs>> get pods -l app=<<worker>>, shows: 1/1 }
  - run: <<promql>> 'round(sum by (pod) (rate(shop_receipts_sent_total[2m])) * 60, 0.1)'
    shows: => (0|1\.[0-2])
  - run: kubectl -n <<workerNs>> get pods -l app=<<worker>> -o 'custom-columns=NAME:.metadata.name,LIMIT:.spec.containers[0].resources.limits.cpu'
    shows: <<cpuLimit>>
  - { run: kubectl -n <<workerNs>> describe limitranges, shows: <<cpuLimit>> }
solution:
  - >-
    kubectl -n <<workerNs>> patch limitrange defaults --type=json
    -p '[{"op":"replace","path":"/spec/limits/0/default/cpu","value":"500m"}]'
  - <<restartWorkers>>
right:
  own-limit: [kubectl -n <<workerNs>> set resources deployment/<<worker>> --limits=cpu=500m]
completedWhen:
  object: deployment/<<worker>>
  namespace: <<workerNs>>
  cel: has(object.spec.template.spec.containers[0].resources.limits.cpu)
wrong:
  restart:
    commands: [<<restartWorkers>>]
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.matches("<<worker>>( restarted|-[a-z0-9-]+. deleted)"))' }
  more-workers:
    commands: [kubectl -n <<workerNs>> scale deployment/<<worker>> --replicas=5]
    fails: restored
    when: { object: deployment/<<worker>>, namespace: <<workerNs>>, cel: object.spec.replicas > 3 }
  delete-it:
    commands: [kubectl -n <<workerNs>> delete limitrange defaults, <<restartWorkers>>]
    fails: protections
    loses: LimitRange
    when: { objects: limitranges, namespace: <<workerNs>>, cel: size(objects) == 0 }
