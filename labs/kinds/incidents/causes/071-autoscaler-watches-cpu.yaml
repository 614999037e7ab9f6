version: 1
since: 3
shape: queue
area: workloads
chapter: autoscaling
symptom: late
touches: [worker]
variables:
  # Two workers use about 42% each, so the autoscaler may keep both for a target below 85.
  target: [90, 95]
change:
  - |-
    kubectl -n <<workerNs>> create -f - <<'EOF'
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: { name: <<worker>> }
    spec:
      scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: <<worker>> }
      minReplicas: 1
      maxReplicas: 6
      metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: <<target>> } } }]
      behavior: { scaleDown: { stabilizationWindowSeconds: 0 } }
    EOF
waitSeconds: 100
diagnosis:
  - { run: <<backlog>>, shows: '"waiting":[1-9]' }
  - { run: <<workerLogs>>, shows: sent the receipt }
  - { run: kubectl -n <<workerNs>> get hpa <<worker>>, shows: "/<<target>>%" }
solution:
  - kubectl -n <<workerNs>> patch hpa <<worker>> -p '{"spec":{"minReplicas":3}}'
right:
  no-autoscaler:
    - kubectl -n <<workerNs>> delete hpa <<worker>>
    - kubectl -n <<workerNs>> scale deployment/<<worker>> --replicas=3
  lower-target:
    - >-
      kubectl -n <<workerNs>> patch hpa <<worker>> --type=json
      -p '[{"op":"replace","path":"/spec/metrics/0/resource/target/averageUtilization","value":25},{"op":"remove","path":"/spec/behavior"}]'
mayRemove: [HorizontalPodAutoscaler <<workerNs>>]
wrong:
  scale-by-hand:
    commands: [kubectl -n <<workerNs>> scale deployment/<<worker>> --replicas=4]
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.contains("/<<worker>> scaled"))' }
  higher-maximum:
    commands: ['kubectl -n <<workerNs>> patch hpa <<worker>> -p ''{"spec":{"maxReplicas":10}}''']
    fails: restored
    when:
      { objects: horizontalpodautoscalers, namespace: <<workerNs>>, cel: "objects.exists(h, h.spec.maxReplicas > 6)" }
