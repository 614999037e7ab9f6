schema: workbook.lab/v2
seed: 294
answer: predictions
kind: packet-trace prediction
claims: [003-35, 003-39]
simulatedOnly: answers
cluster: { workers: 1 }
reducedCluster: true
setUp: [kubectl apply -f pods.yaml, ssh worker-1 "$(cat routes.sh)", sleep 12]

predictions:
  - id: ways
    kind: table
    rows: [bridge, routes]
    columns:
      - { id: asks, kind: choice, options: [other, gateway] }
      - { id: answers, kind: choice, options: [other, node, bridge] }
      - { id: frame, kind: choice, options: [other, node] }
      - { id: table, kind: choice, options: [forwarding, routing] }
      - { id: ttl, kind: choice, options: ["64", "63", "62"] }

runs:
  - each:
      bridge:
        other: b
        link: kubectl exec b -- ip link show eth0
        ping: kubectl exec a -- ping -c 1 <<pod/b>>
      routes:
        other: right
        link: ssh worker-1 ip -n right link show eth0
        ping: ssh worker-1 ip netns exec left ping -c 1 10.2.0.2
    steps:
      - <<link>>
      - <<ping>>
      - observe: ways/<<id>>
        cel: >-
          [packets.filter(p, p.kind == "echo-request")].map(requests, {
            "asks": packets.filter(p, p.kind == "ARP request")[0].destination == requests[0].destination ? "other" : "gateway",
            "answers": packets.filter(p, p.kind == "ARP reply" && p.step == "out")[0].at == "<<other>>" ? "other" : "node",
            "frame": results[0].stdout.contains(requests.filter(p, p.step == "out")[0].destinationMac) ? "other" : "node",
            "table": requests.filter(p, p.at == "worker-1" && p.decision in ["forwarded", "found"])[0].step == "bridge" ? "forwarding" : "routing",
            "ttl": string(requests.filter(p, p.at == "<<other>>" && p.step == "process")[0].ttl)
          })[0]

checks:
  - id: asks
    points: 2
    prediction: ways
    columns: [asks]
    diagnoses:
      - cell: routes/asks
        answer: other
        message: always-the-pod
        misconception: pod-to-pod-same-node/always-a-bridge
  - id: answers
    points: 2
    prediction: ways
    columns: [answers]
    diagnoses:
      - cell: bridge/answers
        answer: bridge
        message: bridge-answers
        misconception: pod-to-pod-same-node/bridge-answers-arp
  - { id: frame, points: 2, prediction: ways, columns: [frame] }
  - id: table
    points: 2
    prediction: ways
    columns: [table]
    diagnoses:
      - cell: routes/table
        answer: forwarding
        message: always-forwarding
        misconception: pod-to-pod-same-node/always-a-bridge
  - id: ttl
    points: 2
    prediction: ways
    columns: [ttl]
    diagnoses:
      - cell: bridge/ttl
        answer: "63"
        message: bridge-counts
        misconception: pod-to-pod-same-node/bridge-is-a-stop
      - cell: routes/ttl
        answer: "64"
        message: nothing-counts
        misconception: pod-to-pod-same-node/always-a-bridge
