schema: workbook.lab/v2
answer: files
editable: [bakery.yaml]
simulatedOnly: process
reducedCluster: true
cluster: { nodes: [{ name: worker-1, images: all }] }
claims: [000-37, 000-46, 000-47]
level:
  series: pods
  number: 6
  section: one-pod-or-two
  begin: { line: 9 }
mayUse: [hostIPC]
mustKeep:
  - Pod default/bakery spec.containers.*.image spec.containers.*.command
settleSeconds: 5

picture: { view: bakery, orders: [bread], show: [memory] }

checks:
  - id: bread
    conditions:
      - message: bread/gone
        objects: pods
        cel: '["shop", "baker"].all(name, objects.exists(p, p.spec.containers.exists(c, c.name == name)))'
      - message: bread/node
        objects: pods
        cel: objects.all(p, !p.spec.?hostIPC.orValue(false))
      - command: for pod in $(kubectl get pods -o name); do kubectl exec $pod -c shop -- wget -qO- localhost/bread 2>/dev/null; done
        matches: fresh

replies:
  mayBreak: [bread/gone]
