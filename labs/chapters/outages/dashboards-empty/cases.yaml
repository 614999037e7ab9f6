right:
  longer-period:
    commands:
      - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","startupProbe":{"periodSeconds":30}}]}}}}'
  more-cpu: { commands: [kubectl set resources deployment metrics --limits=cpu=1] }
  initial-delay:
    commands:
      - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","startupProbe":{"initialDelaySeconds":120}}]}}}}'
wrong:
  a-little-longer:
    commands:
      - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","startupProbe":{"failureThreshold":12}}]}}}}'
    fails: ready
  only-the-liveness-probe:
    move: harmful
    commands:
      - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","startupProbe":null,"readinessProbe":null,"livenessProbe":{"initialDelaySeconds":60}}]}}}}'
    fails: ready
    message: ready/responds
  no-probes:
    commands:
      - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","startupProbe":null,"livenessProbe":null}]}}}}'
    fails: watched
  empty-volume:
    commands:
      - kubectl patch deployment metrics --type=json -p '[{"op":"replace","path":"/spec/template/spec/volumes/0","value":{"name":"data","emptyDir":{}}}]'
    fails: data
    message: data/mount
  deletes-the-log: { commands: ["ssh worker-1 'sudo rm /srv/metrics/wal/*'"], fails: data }
  reverts-the-change: { commands: [kubectl rollout undo deployment metrics], fails: ready }
blind:
  right:
    - says: Allows a longer start, and probes less often afterwards
      commands:
        - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","startupProbe":{"failureThreshold":30},"livenessProbe":{"periodSeconds":45,"failureThreshold":1}}]}}}}'
    - says: Removes the CPU limit
      commands:
        - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","resources":{"limits":null}}]}}}}'
  wrong:
    - says: Uses a liveness probe that always succeeds
      commands:
        - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","startupProbe":{"failureThreshold":30},"livenessProbe":{"httpGet":null,"exec":{"command":["true"]}}}]}}}}'
    - says: Also lets each liveness probe wait two minutes
      commands:
        - kubectl patch deployment metrics -p '{"spec":{"template":{"spec":{"containers":[{"name":"store","startupProbe":{"failureThreshold":30},"livenessProbe":{"timeoutSeconds":120}}]}}}}'
    - says: Deletes the older part of the log
      commands:
        - kubectl exec deployment/metrics -- sh -c 'rm /data/wal/0000000[0-6]'
        - kubectl delete pod -l app=metrics
