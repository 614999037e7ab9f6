right:
  longer-period:
    commands:
      - kubectl set resources deployment metrics --limits=cpu=1
      - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","startupProbe":{"periodSeconds":30}}]}}}}'
  two-cpus:
    commands:
      - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","resources":{"limits":{"cpu":"2"}},"startupProbe":{"failureThreshold":20}}]}}}}'
  initial-delay:
    commands:
      - kubectl set resources deployment metrics --limits=cpu=1
      - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","startupProbe":{"initialDelaySeconds":120}}]}}}}'
wrong:
  only-more-time:
    commands:
      - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","startupProbe":{"failureThreshold":40}}]}}}}'
    fails: ready
  only-more-cpu:
    commands:
      - kubectl set resources deployment metrics --limits=cpu=1
    fails: reserve
  a-little-longer:
    commands:
      - kubectl set resources deployment metrics --limits=cpu=1
      - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","startupProbe":{"failureThreshold":12}}]}}}}'
    fails: reserve
  only-the-liveness-probe:
    move: harmful
    commands:
      - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","startupProbe":null,"readinessProbe":null,"livenessProbe":{"initialDelaySeconds":60}}]}}}}'
    fails: ready
    message: ready/responds
  no-probes:
    commands:
      - kubectl set resources deployment metrics --limits=cpu=1
      - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","startupProbe":null,"livenessProbe":null}]}}}}'
    fails: watched
  empty-volume:
    commands:
      - kubectl patch deployment metrics --type=json -p '[{"op":"replace","path":"/spec/template/spec/volumes/0","value":{"name":"data","emptyDir":{}}}]'
    fails: data
    message: data/mount
  deletes-the-log: { commands: ["ssh worker-1 'sudo rm /srv/metrics/wal/*'"], fails: data }
  freezes-the-deployment:
    move: harmful
    commands: [kubectl rollout pause deployment metrics]
    fails: ready
    message: ready/changed
blind:
  right:
    - says: Allows a longer start, and probes less often afterwards
      commands:
        - kubectl set resources deployment metrics --limits=cpu=1
        - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","startupProbe":{"failureThreshold":30},"livenessProbe":{"periodSeconds":45,"failureThreshold":1}}]}}}}'
    - says: Removes the CPU limit, and allows a longer start
      commands:
        - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","resources":{"limits":null},"startupProbe":{"failureThreshold":30}}]}}}}'
  wrong:
    - says: Uses a liveness probe that always succeeds
      commands:
        - kubectl set resources deployment metrics --limits=cpu=1
        - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","startupProbe":{"failureThreshold":30},"livenessProbe":{"httpGet":null,"exec":{"command":["true"]}}}]}}}}'
    - says: Also lets each liveness probe wait two minutes
      commands:
        - kubectl set resources deployment metrics --limits=cpu=1
        - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","startupProbe":{"failureThreshold":30},"livenessProbe":{"timeoutSeconds":120}}]}}}}'
    - says: Allows three minutes
      commands:
        - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","startupProbe":{"failureThreshold":12}}]}}}}'
