schema: workbook.lab/v2
seed: 301
answer: predictions
kind: packet-trace prediction
claims: [003-49, 003-52, 003-53, 003-54, 003-56, 003-57]
simulatedOnly: answers
reducedCluster: true
setUp: [kubectl apply -f pods.yaml, sleep 12]

predictions:
  - { id: asks, kind: choice, options: [b, gateway, nobody] }
  - { id: places, kind: order, steps: [cni0-2, eth0-1, eth0-b, cni0-1, eth0-a, eth0-2] }
  - id: frames
    kind: table
    rows: [first, second, third]
    columns:
      - { id: from, kind: choice, options: [a, cni0-1, eth0-1, eth0-2, cni0-2, b] }
      - { id: to, kind: choice, options: [a, cni0-1, eth0-1, eth0-2, cni0-2, b] }
      - { id: source, kind: choice, options: [a, worker-1] }
      - { id: ttl, kind: choice, options: ["64", "63", "62", "61"] }

replayPictures:
  - { view: wiring, for: [asks, frames] }

runs:
  - steps:
      - kubectl exec a -- ip link show eth0
      - ssh worker-1 ip link show cni0
      - ssh worker-1 ip link show eth0
      - ssh worker-2 ip link show eth0
      - ssh worker-2 ip link show cni0
      - kubectl exec b -- ip link show eth0
      - kubectl exec a -- ping -c 1 <<pod/b>>
      - observe: asks
        cel: >-
          [packets.filter(p, p.at == "a" && p.kind == "ARP request")].map(asked,
            size(asked) == 0 ? "nobody" : asked[0].to == "pod/b" ? "b" : "gateway")[0]
      # The first six commands have printed the MAC addresses of these interfaces.
      - observe: frames/<<id>>
        each:
          first: { at: a, device: eth0 }
          second: { at: worker-1, device: eth0 }
          third: { at: worker-2, device: cni0 }
        cel: >-
          [["a", "cni0-1", "eth0-1", "eth0-2", "cni0-2", "b"]].map(interfaces,
            packets.filter(p, p.at == "<<at>>" && p.device == "<<device>>" && p.step == "out" && p.kind == "echo-request").map(p, {
              "from": interfaces[results.map(r, r.stdout.contains(p.sourceMac)).indexOf(true)],
              "to": interfaces[results.map(r, r.stdout.contains(p.destinationMac)).indexOf(true)],
              "ttl": string(p.ttl),
              "source": p.from.split("/")[1]
            })[0])[0]

checks:
  - id: asks
    prediction: asks
    diagnoses:
      - { answer: b, misconception: pod-to-pod-cross-node/asks-for-the-pod }
      - { answer: nobody, misconception: pod-to-pod-cross-node/asks-for-the-pod }
  - id: places
    points: 2
    prediction: places
    before: [[eth0-a, cni0-1], [cni0-1, eth0-1], [eth0-1, eth0-2], [eth0-2, cni0-2], [cni0-2, eth0-b]]
  - id: from
    points: 2
    prediction: frames
    columns: [from]
    diagnoses:
      - { cell: second/from, answer: a, message: kept, misconception: pod-to-pod-cross-node/mac-of-the-end }
  - id: to
    points: 2
    prediction: frames
    columns: [to]
    diagnoses:
      - cell: first/to
        answer: b
        message: straight-to-b
        misconception: pod-to-pod-cross-node/mac-of-the-end
  - id: source
    points: 2
    prediction: frames
    columns: [source]
    diagnoses:
      - cell: second/source
        answer: worker-1
        message: translated
        misconception: pod-to-pod-cross-node/translated-between-pods
  - id: ttl
    points: 2
    prediction: frames
    columns: [ttl]
    diagnoses:
      - cell: first/ttl
        answer: "63"
        message: bridge-counts
        misconception: pod-to-pod-same-node/bridge-is-a-stop
