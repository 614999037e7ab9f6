schema: workbook.lab/v2
seed: 331
answer: predictions
kind: packet-trace prediction
claims: [000-65, 003-121, 003-122, 003-123, 003-125, 003-128, 003-129, 003-130, 003-131, 003-175]
simulatedOnly: answers
cluster:
  workers: 1
  outside:
    - { name: partner, ip: 198.51.100.7, ports: [80], tellsCaller: true }
  internet: { addresses: { worker-1: 203.0.113.11 } }
reducedCluster: true
setUp: [kubectl apply -f client.yaml, sleep 10]

predictions:
  - id: hops
    kind: table
    rows: [pod-out, node-out, gateway-out, gateway-back, node-back]
    columns:
      - { id: us, kind: choice, options: [pod, node, public] }
  - id: who
    kind: table
    rows: [node]
    columns:
      - { id: hook, kind: choice, options: [prerouting, forward, postrouting] }
      - { id: author, kind: choice, options: [proxy, plugin, gateway] }
  - { id: without, kind: choice, options: [answered, node, gateway, partner] }

runs:
  - steps:
      - kubectl exec client -- curl -sS -m 2 198.51.100.7
      - observe: hops/<<id>>/us
        each:
          pod-out: { place: client eth0 TCP S, end: from }
          node-out: { place: worker-1 eth0 TCP S, end: from }
          gateway-out: { place: gateway eth1 TCP S, end: from }
          gateway-back: { place: gateway eth0 TCP S., end: to }
          node-back: { place: worker-1 cni0 TCP S., end: to }
        cel: >-
          {"pod/client": "pod", "node/worker-1": "node", "203.0.113.11": "public"}
          [packets.filter(p, p.step == "out" && [p.at, p.device, p.kind].join(" ") == "<<place>>")[0].<<end>>]
      - observe: who/node
        cel: >-
          packets.filter(p, p.at == "worker-1" && p.decision == "translated")
          .map(p, {"hook": p.step.lowerAscii(), "author": p.row.contains("KUBE-") ? "proxy" : "plugin"})[0]
  - steps:
      - ssh worker-1 iptables -t nat -F IP-MASQ-AGENT
      - kubectl exec client -- curl -sS -m 2 198.51.100.7
      - observe: without
        cel: 'exitCode == 0 ? "answered" : packets.filter(p, p.decision == "dropped")[0].at.replace("worker-1", "node")'

checks:
  - id: hops
    points: 5
    prediction: hops
    diagnoses:
      - { cell: node-out/us, answer: pod, message: pod-everywhere, misconception: egress/gateway-knows-pods }
      - { cell: node-out/us, answer: public, message: once, misconception: egress/one-translation }
      - { cell: gateway-back/us, answer: pod, message: once, misconception: egress/one-translation }
  - id: who
    points: 2
    prediction: who
    diagnoses:
      - cell: node/hook
        answer: prerouting
        message: too-early
        misconception: egress/source-before-routing
      - { cell: node/author, answer: proxy, message: proxy, misconception: egress/proxy-does-egress }
  - id: without
    points: 2
    prediction: without
    diagnoses:
      - { answer: answered, misconception: egress/gateway-knows-pods }
