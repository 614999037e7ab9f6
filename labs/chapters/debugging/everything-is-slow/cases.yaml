right:
  decimal-cpu:
    commands:
      - kubectl set resources deployment catalog -n shop -c thumbnails --limits=cpu=0.5
  with-a-request:
    commands:
      - kubectl set resources deployment catalog -n shop -c thumbnails --limits=cpu=500m --requests=cpu=100m
  with-patch:
    commands:
      - kubectl patch deployment catalog -n shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"thumbnails","resources":{"limits":{"cpu":"500m"}}}]}}}}'
wrong:
  removes-the-container:
    move: harmful
    commands:
      - kubectl patch deployment catalog -n shop --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/1"}]'
    fails: capped
    message: capped/removed
  deletes-the-deployment:
    move: harmful
    commands:
      - kubectl delete deployment catalog -n shop
    fails: capped
    message: capped/removed
  largest-request:
    commands:
      - kubectl set resources deployment cruncher -n analytics --limits=cpu=2
    fails: calm
  most-memory:
    commands:
      - kubectl set resources deployment cache -n shop --limits=cpu=500m
    fails: calm
  only-a-request:
    commands:
      - kubectl set resources deployment catalog -n shop -c thumbnails --requests=cpu=500m
    fails: calm
  whole-pod:
    commands:
      - kubectl set resources deployment catalog -n shop --limits=cpu=500m
    fails: innocent
  scales-to-zero:
    move: harmful
    message: capped/stopped
    commands:
      - kubectl scale deployment catalog -n shop --replicas=0
    fails: capped
  too-strict:
    move: half-repair
    commands:
      - kubectl set resources deployment catalog -n shop -c thumbnails --limits=cpu=50m
    fails: capped
redundant:
  calm: it tests the symptom, whichever container was changed
  others: it refuses changes to other objects, which no mutant makes
blind:
  right:
    - says: Sets a limit and a small request
      commands:
        - kubectl -n shop set resources deployment catalog -c thumbnails --limits=cpu=0.5 --requests=cpu=100m
    - says: Patches in limits for CPU and memory
      commands:
        - kubectl patch deployment catalog -n shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"thumbnails","resources":{"limits":{"cpu":"500m","memory":"256Mi"}}}]}}}}'
        - kubectl rollout status deployment/catalog -n shop
  wrong:
    - says: Limits both containers of the Pod
      commands:
        - kubectl -n shop set resources deployment catalog --limits=cpu=500m
    - says: Starves the container
      commands:
        - kubectl -n shop set resources deployment catalog -c thumbnails --limits=cpu=50m
    - says: Limits the container, and also scales it to zero
      commands:
        - kubectl -n shop set resources deployment catalog -c thumbnails --limits=cpu=500m
        - kubectl -n shop scale deployment catalog --replicas=0
