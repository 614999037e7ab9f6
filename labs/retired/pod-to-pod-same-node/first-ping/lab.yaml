schema: workbook.lab/v2
seed: 292
answer: predictions
kind: packet-trace prediction
claims: [003-43, 003-44, 003-46, 003-47, 003-48]
simulatedOnly: answers
cluster: { workers: 1 }
reducedCluster: true
setUp: [kubectl apply -f pods.yaml, sleep 12]

predictions:
  - id: frames
    kind: table
    rows: [first, second, third, fourth]
    columns:
      - { id: kind, kind: choice, options: [arp-request, arp-reply, echo-request, echo-reply] }
      - { id: from, kind: choice, options: [a, b, bridge] }
      - { id: to, kind: choice, options: [a, b, bridge, everybody] }
      - { id: reaches, kind: choice, options: [a, b, c, b-and-c] }
  - id: again
    kind: table
    rows: [fifth, sixth]
    columns:
      - { id: kind, kind: choice, options: [arp-request, arp-reply, echo-request, echo-reply] }
      - { id: reaches, kind: choice, options: [a, b, c, b-and-c] }

runs:
  - steps:
      - kubectl exec a -- ip link show eth0
      - kubectl exec b -- ip link show eth0
      - kubectl exec c -- ip link show eth0
      - ssh worker-1 ip link show cni0
      - kubectl exec a -- ping -c 1 <<pod/b>>
      # The first four commands have printed the MAC addresses.
      - observe: frames/<<id>>
        each: { first: 0, second: 1, third: 2, fourth: 3 }
        cel: >-
          packets.filter(p, p.step == "bridge" && p.decision != "learned").map(frame, {
            "kind": frame.kind.lowerAscii().replace(" ", "-"),
            "from": ["a", "b", "c", "bridge"][results.map(r, r.stdout.contains(frame.sourceMac)).indexOf(true)],
            "to": frame.destinationMac == "ff:ff:ff:ff:ff:ff" ? "everybody"
              : ["a", "b", "c", "bridge"][results.map(r, r.stdout.contains(frame.destinationMac)).indexOf(true)],
            "reaches": ["a", "b", "c"].filter(pod, packets.exists(p, p.at == pod && p.step == "in" && p.kind == frame.kind)).join("-and-")
          })[<<value>>]
  - steps:
      - kubectl exec a -- ping -c 1 <<pod/b>>
      - kubectl exec a -- ping -c 1 <<pod/b>>
      - observe: again/<<id>>
        each: { fifth: 0, sixth: 1 }
        cel: >-
          lastPackets.filter(p, p.step == "bridge" && p.decision != "learned").map(frame, {
            "kind": frame.kind.lowerAscii().replace(" ", "-"),
            "reaches": ["a", "b", "c"].filter(pod, lastPackets.exists(p, p.at == pod && p.step == "in" && p.kind == frame.kind)).join("-and-")
          })[<<value>>]

checks:
  - { id: kind, points: 2, prediction: frames, columns: [kind] }
  - id: from
    points: 2
    prediction: frames
    columns: [from]
    diagnoses:
      - cell: second/from
        answer: bridge
        message: bridge-answers
        misconception: pod-to-pod-same-node/bridge-answers-arp
  - id: to
    points: 2
    prediction: frames
    columns: [to]
    diagnoses:
      - cell: first/to
        answer: bridge
        message: to-the-bridge
        misconception: pod-to-pod-same-node/bridge-answers-arp
      - cell: third/to
        answer: bridge
        message: through-the-bridge
        misconception: pod-to-pod-same-node/bridge-is-a-stop
  - id: reaches
    points: 2
    prediction: frames
    columns: [reaches]
    diagnoses:
      - cell: third/reaches
        answer: b-and-c
        message: always-flooded
        misconception: pod-to-pod-same-node/always-flooded
  - id: again
    points: 2
    prediction: again
    diagnoses:
      - cell: fifth/kind
        answer: arp-request
        message: asks-again
        misconception: pod-to-pod-same-node/always-flooded
      - cell: fifth/reaches
        answer: b-and-c
        message: floods-again
        misconception: pod-to-pod-same-node/always-flooded
