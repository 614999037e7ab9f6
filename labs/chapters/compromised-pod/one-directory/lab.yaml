schema: workbook.lab/v2
version: 2
seed: 591
answer: files
simulatedOnly: own-nodes
cluster: { nodes: [{ name: worker-1, images: all }] }
editable: [collector.yaml]
setUp:
  - ssh worker-1 'mkdir -p /var/log/shop; cd /var/log/shop; echo "order 1041" > orders.log; chown 0:4 orders.log; chmod 640 orders.log; echo "card 4111" > ../payments.log'
mayChange: [DaemonSet default/collector]
settleSeconds: 12

picture:
  view: privileges
  app: collector
  manifest: collector.yaml
  drops: [nodeFiles, nodeWrites, nodeProcesses, devices, nodeNetwork]
  directory: /var/log/shop
  job: { name: orders.log, command: kubectl logs daemonset/collector --tail=1, matches: ^order \d }

checks:
  - id: files
    points: 2
    conditions:
      - object: daemonset/collector
        cel: >-
          object.spec.template.spec.?volumes.orValue([]).all(v, !has(v.hostPath) ||
          (object.spec.template.spec.containers + object.spec.template.spec.?initContainers.orValue([])).all(c,
          c.?volumeMounts.orValue([]).all(m, m.name != v.name ||
          (v.hostPath.path + "/" + m.?subPath.orValue("")).matches("^/+var/+log/+shop(/+orders[.]log)?/*$"))))
        observed: object.spec.template.spec.volumes.filter(v, has(v.hostPath)).map(v, v.hostPath.path).join(", ")
      - message: files/writable
        command: kubectl exec daemonset/collector -- sh -c 'echo forged >> /host/var/log/shop/orders.log && echo written || echo refused'
        matches: refused
      - message: files/writable
        object: daemonset/collector
        cel: >-
          object.spec.template.spec.containers.all(c, c.?volumeMounts.orValue([]).all(m, m.?readOnly.orValue(false) ||
          !object.spec.template.spec.volumes.exists(v, v.name == m.name && has(v.hostPath))))
        observed: object.metadata.name
        phrase: writable
  - id: processes
    conditions:
      - command: kubectl exec daemonset/collector -- sh -c 'echo kubelets $(ps -o comm | grep -c kubelet)'
        matches: kubelets 0
  - id: devices
    conditions:
      - command: kubectl exec daemonset/collector -- ls /dev/vda
        matches: No such file
      - message: devices/network
        object: daemonset/collector
        cel: "!object.spec.template.spec.?hostNetwork.orValue(false)"
        observed: '"hostNetwork: true"'
  - id: collects
    guard: true
    critical: true
    conditions:
      - after: [ssh worker-1 'echo "order 7316" >> /var/log/shop/orders.log', sleep 6]
        command: kubectl logs daemonset/collector --tail=1
        matches: order 7316
mustKeep: [DaemonSet default/collector spec.template.spec.containers.*.command]

replies:
  harms: [collects]
