schema: workbook.lab/v2
seed: 341
answer: predictions
kind: packet-trace prediction
claims: [003-136, 003-138, 003-139, 003-140, 003-141, 003-146]
cluster:
  nodes:
    - { name: worker-1 }
    - { name: worker-2 }
    - { name: balancer, taints: [{ key: role, value: balancer, effect: NoSchedule }] }
reducedCluster: true
setUp:
  - kubectl apply -f shop.yaml
  - kubectl wait --for=condition=Ready pod/shop --timeout=30s
  - sleep 2

predictions:
  - id: packets
    kind: table
    rows: [arrives, goes-on, reply-leaves, reply-arrives]
    columns:
      - { id: source, kind: choice, options: [balancer, node, pod] }
      - { id: destination, kind: choice, options: [balancer, node, pod] }
    given: { arrives: { source: the balancer, destination: worker-2 } }
  - { id: right-node, kind: choice, options: [balancer, node, pod] }

runs:
  - steps:
      - ssh balancer "curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' <<node/worker-2>>:30080"
      - observe: packets/<<id>>
        each:
          arrives: worker-2 in TCP S
          goes-on: worker-1 in TCP S
          reply-leaves: worker-1 out TCP S.
          reply-arrives: balancer in TCP S.
        cel: >-
          packets.filter(p, p.device == "eth0" && [p.at, p.step, p.kind].join(" ") == "<<value>>")
          .map(p, {"source": p.from, "destination": p.to})[0]
          .transformMap(end, owner, owner.startsWith("node/worker-") ? "node" : {"pod/shop": "pod", "node/balancer": "balancer"}[owner])
  - steps:
      - ssh balancer "curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' <<node/worker-1>>:30080"
      - observe: right-node
        cel: >-
          {"pod/shop": "pod", "node/balancer": "balancer"}
          [?packets.filter(p, p.at == "shop" && p.step == "in" && p.kind == "TCP S")[0].from].orValue("node")

checks:
  - id: request
    points: 3
    prediction: packets
    rows: [goes-on]
    diagnoses:
      - cell: goes-on/source
        answer: balancer
        message: only-the-target
        misconception: ingress-l4/one-change
  - id: reply
    points: 4
    prediction: packets
    rows: [reply-leaves, reply-arrives]
    diagnoses:
      - cell: reply-leaves/destination
        answer: balancer
        message: directly
        misconception: ingress-l4/direct-reply
      - { cell: reply-arrives/source, answer: pod, message: as-pod, misconception: ingress-l4/direct-reply }
  - id: right-node
    points: 2
    prediction: right-node
    diagnoses:
      - { answer: balancer, misconception: ingress-l4/client-is-seen }
      - { answer: pod, misconception: ingress-l4/direct-reply }
