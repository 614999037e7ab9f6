schema: workbook.lab/v2
seed: 293
answer: predictions
claims: [003-41, 003-42, 003-44, 003-45, 003-184]
simulatedOnly: answers
cluster: { workers: 1 }
reducedCluster: true
setUp: [ssh worker-1 "$(cat wire.sh)"]

predictions:
  - id: frames
    kind: table
    rows: [a-asks-d, d-answers-a, a-pings-d, d-asks-e, e-answers-d, d-pings-e, new-a-asks-d]
    columns:
      - { id: decision, kind: choice, options: [forward, flood, filter] }
      - { id: learns, kind: choice, options: [sender, receiver, nothing] }
  - { id: rows, kind: number, unit: count }

runs:
  - steps:
      - ssh worker-1 'ip netns exec a ping -c 1 10.1.0.4'
      - { show: ssh worker-1 bridge fdb show br br0 }
      - observe: frames/<<id>>
        each: { a-asks-d: ARP request, d-answers-a: ARP reply, a-pings-d: echo-request }
        cel: &frame >-
          [lastPackets.filter(p, p.step == "bridge" && p.device == "br0" && p.kind == "<<value>>")].map(steps, {
            "decision": {"flooded": "flood", "forwarded": "forward", "filtered": "filter"}[steps.filter(p, p.decision != "learned")[0].decision],
            "learns": steps[0].decision == "learned" ? "sender" : "nothing"
          })[0]
  - steps:
      - ssh worker-1 'ip netns exec a ping -c 1 10.1.0.4'
      - ssh worker-1 'ip netns exec d ping -c 1 10.1.0.5'
      - { show: ssh worker-1 bridge fdb show br br0 }
      - observe: frames/<<id>>
        each: { d-asks-e: ARP request, e-answers-d: ARP reply, d-pings-e: echo-request }
        cel: *frame
  - steps:
      - ssh worker-1 'ip netns exec a ping -c 1 10.1.0.4'
      - ssh worker-1 'ip netns exec d ping -c 1 10.1.0.5'
      - ssh worker-1 'ip -n a link set eth0 address 02:00:00:00:00:aa; ip netns exec a ping -c 1 10.1.0.4'
      - { show: ssh worker-1 bridge fdb show br br0 }
      - { observe: frames/<<id>>, each: { new-a-asks-d: ARP request }, cel: *frame }
  - steps:
      - ssh worker-1 'ip netns exec a ping -c 1 10.1.0.4'
      - ssh worker-1 'ip netns exec d ping -c 1 10.1.0.5'
      - ssh worker-1 'ip -n a link set eth0 address 02:00:00:00:00:aa; ip netns exec a ping -c 1 10.1.0.4'
      - ssh worker-1 bridge fdb show br br0
      - observe: rows
        cel: size(stdout.split("\n").filter(row, row.trim().endsWith(" master br0")))

checks:
  - id: decision
    points: 4
    prediction: frames
    columns: [decision]
    diagnoses:
      - cell: d-answers-a/decision
        answer: flood
        message: still-flooded
        misconception: pod-to-pod-same-node/always-flooded
      - cell: e-answers-d/decision
        answer: forward
        message: sent-back
        misconception: pod-to-pod-same-node/sends-back
  - id: learns
    points: 4
    prediction: frames
    columns: [learns]
    diagnoses:
      - cell: "*/learns"
        answer: receiver
        message: destination
        misconception: pod-to-pod-same-node/learns-destination
      - cell: new-a-asks-d/learns
        answer: nothing
        message: by-address
        misconception: pod-to-pod-same-node/table-of-addresses
  - id: rows
    points: 2
    prediction: rows
    diagnoses:
      - { answer: 3, message: by-address, misconception: pod-to-pod-same-node/table-of-addresses }
