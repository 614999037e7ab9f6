version: 1
since: 2
area: policies
chapter: resources
symptom: slow
needs: [worker]
touches: [worker]
variables:
  cpuLimit: [40m, 50m]
change:
  - |-
    kubectl -n <<workerNs>> create -f - <<'EOF'
    apiVersion: v1
    kind: LimitRange
    metadata: { name: defaults }
    spec: { limits: [{ type: Container, default: { cpu: <<cpuLimit>>, memory: 128Mi } }] }
    EOF
exposedBy:
  - >-
    kubectl -n <<workerNs>> patch deployment <<worker>>
    -p '{"spec":{"template":{"spec":{"containers":[{"name":"worker","resources":{"requests":{"cpu":"25m"},"limits":{"cpu":null}}}]}}}}'
  - kubectl -n <<workerNs>> rollout status deployment/<<worker>> --timeout=60s
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=8 --ignore-errors | grep WARN, shows: slow call }
  - {
      run: kubectl -n <<workerNs>> describe pods -l app=<<worker>> | grep -E 'limit-ranger|cpu',
      shows: <<cpuLimit>>|limit-ranger,
    }
  - { run: kubectl -n <<workerNs>> describe limitranges, shows: <<cpuLimit>> }
solution:
  - >-
    kubectl -n <<workerNs>> patch limitrange defaults --type=json
    -p '[{"op":"replace","path":"/spec/limits/0/default/cpu","value":"500m"}]'
  - kubectl -n <<workerNs>> rollout restart deployment/<<worker>>
right:
  own-limit: [kubectl -n <<workerNs>> set resources deployment/<<worker>> --limits=cpu=500m]
completedWhen:
  object: deployment/<<worker>>
  namespace: <<workerNs>>
  cel: has(object.spec.template.spec.containers[0].resources.limits.cpu)
wrong:
  more-replicas:
    commands: [kubectl -n <<workerNs>> scale deployment/<<worker>> --replicas=2]
    fails: restored
    when: { object: deployment/<<worker>>, namespace: <<workerNs>>, cel: object.spec.replicas > 1 }
  delete-it:
    commands:
      - kubectl -n <<workerNs>> delete limitrange defaults
      - kubectl -n <<workerNs>> rollout restart deployment/<<worker>>
    fails: protections
    loses: LimitRange
    when: { objects: limitranges, namespace: <<workerNs>>, cel: size(objects) == 0 }
