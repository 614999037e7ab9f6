schema: workbook.lab/v2
version: 2
seed: 2804
answer: files
reducedCluster: everyday
editable: [shop.yaml]
setUp:
  - kubectl run client --image=busybox:1.37 --overrides='{"spec":{"nodeName":"worker-2"}}' -- sleep 86400
  - sleep 45
mustKeep:
  - Deployment default/shop spec.replicas spec.template.spec.hostNetwork spec.template.spec.containers.*.image spec.template.spec.containers.*.command
durationSeconds: 60

replayPictures:
  - { view: journey, for: [ports] }

checks:
  - { id: ports, points: 2, code: true }
  - id: warmer
    points: 2
    conditions:
      - object: deployment/shop
        namespace: default
        field: spec.template.spec.containers.*.env.*.value
        matches: (?i)^(?:http://)?(?:localhost|127(?:\.\d+){3}|0\.0\.0\.0):8080(?:[/?]\S*)?$
      - message: warmer/log
        command: kubectl logs deployment/shop -c warmer --tail=1
        matches: ^welcome$
  - { id: others, scope: true }
prerequisites: { warmer:warmer/log: [ports] }
