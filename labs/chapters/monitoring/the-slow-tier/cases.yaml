right:
  a-quarter-of-a-core:
    commands: [kubectl set resources deployment pricing --limits=cpu=250m]
  no-limit:
    commands: [kubectl rollout undo deployment pricing]
  request-and-limit:
    commands: ["kubectl set resources deployment pricing --requests=cpu=100m --limits=cpu=1"]
wrong:
  the-slowest-tier:
    commands: [kubectl set resources deployment storefront --limits=cpu=1]
    fails: fast
  the-most-throttled:
    commands: [kubectl set resources deployment catalog --limits=cpu=1]
    fails: fast
  more-replicas:
    commands: [kubectl scale deployment pricing --replicas=4]
    fails: fast
  still-throttled:
    move: half-repair
    commands: [kubectl set resources deployment pricing --limits=cpu=100m]
    fails: fast
  every-limit:
    commands: [kubectl set resources deployments --all --limits=cpu=500m]
    fails: innocent
  skips-the-tier:
    commands: ["kubectl set env deployment checkout BACKENDS=http://stock"]
    fails: innocent
  empty-responses:
    commands: ["kubectl set env deployment pricing HTTP_PATHS=/jobs=200"]
    fails: same-code
  scales-to-zero:
    move: harmful
    commands: [kubectl scale deployment pricing --replicas=0]
    fails: fast
    message: fast/failing
  also-limits-another-tier:
    edits:
      commands.sh: |
        +kubectl set resources deployment stock --limits=memory=1Gi
    fails: innocent
  skips-the-tier-with-a-config-map:
    commands:
      - kubectl create configmap short --from-literal=BACKENDS=http://stock
      - kubectl patch deployment checkout -p '{"spec":{"template":{"spec":{"containers":[{"name":"checkout","envFrom":[{"configMapRef":{"name":"short"}}]}]}}}}'
    fails: innocent
redundant:
  others: it refuses changes to other objects, which no mutant makes
blind:
  right:
    - says: Removes the limit with a patch
      commands:
        - kubectl patch deployment pricing --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/limits"}]'
    - says: Tries the middle tier first, and undoes that
      commands:
        - kubectl set resources deploy/checkout --limits=cpu=1
        - sleep 60
        - kubectl rollout undo deploy/checkout
        - kubectl set resources deploy/pricing --limits=cpu=500m
  wrong:
    - says: Gives the slow service more memory
      commands:
        - kubectl set resources deploy/pricing --limits=memory=1Gi
    - says: Asks for 500 cores instead of 500m
      commands:
        - kubectl set resources deploy/pricing --limits=cpu=500 --requests=cpu=500
    - says: Raises the right limit, and also scales the first tier
      commands:
        - kubectl scale deploy/storefront --replicas=4
        - kubectl set resources deploy/pricing --limits=cpu=1
