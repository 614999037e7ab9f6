schema: workbook.lab/v2
seed: 311
answer: predictions
kind: packet-trace prediction
claims: [003-83, 003-93, 003-95, 003-96, 003-98, 003-99, 003-100, 003-101, 003-102]
simulatedOnly: answers
reducedCluster: true
setUp:
  - kubectl apply -f shop.yaml
  - sleep 12
  - kubectl exec client -- ping -c 1 10.244.0.1

predictions:
  - id: hops
    kind: table
    rows: [client-out, node-out, shop-in, shop-out, node-in, client-in]
    columns:
      - { id: source, kind: choice, options: [client, service, shop, node] }
      - { id: destination, kind: choice, options: [client, service, shop, node] }
  - id: changes
    kind: table
    rows: [there, back]
    columns:
      - { id: hook, kind: choice, options: [prerouting, forward, postrouting] }
      - { id: why, kind: choice, options: [rule, connection] }
  - id: known
    kind: table
    rows: [worker-1, worker-2]
    columns:
      - { id: sees, kind: choice, options: [both, pod, nothing] }

runs:
  - steps:
      - kubectl exec client -- curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' 10.96.0.50
      - observe: hops/<<id>>
        each:
          client-out: client out TCP S
          node-out: worker-1 out TCP S
          shop-in: shop in TCP S
          shop-out: shop out TCP S.
          node-in: worker-1 in TCP S.
          client-in: client in TCP S.
        cel: >-
          packets.filter(p, p.device == "eth0" && [p.at, p.step, p.kind].join(" ") == "<<value>>")
          .map(p, {"source": p.from, "destination": p.to})[0]
          .transformMap(end, owner, owner.startsWith("node/worker-") ? "node" : {"pod/client": "client", "pod/shop": "shop", "service/shop": "service"}[owner])
      - observe: changes/<<id>>
        each: { there: TCP S, back: TCP S. }
        cel: >-
          packets.filter(p, p.kind == "<<value>>" && p.decision == "translated")
          .map(p, {"hook": p.step.lowerAscii(), "why": p.row == "" ? "connection" : "rule"})[0]
  - each: [worker-1, worker-2]
    steps:
      - kubectl exec client -- curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' 10.96.0.50
      - ssh <<id>> conntrack -L -p tcp
      - observe: known/<<id>>/sees
        cel: 'stdout.contains("dst=10.96.0.50") ? "both" : stdout.contains("dport=9376") ? "pod" : "nothing"'

replayPictures:
  - { view: journey, for: [hops] }

checks:
  - id: there
    points: 3
    prediction: hops
    rows: [client-out, node-out, shop-in]
    diagnoses:
      - cell: client-out/destination
        answer: shop
        message: client-chooses
        misconception: pod-to-service/client-sees-the-pod
      - cell: node-out/destination
        answer: service
        message: late
        misconception: pod-to-service/translated-late
      - cell: shop-in/destination
        answer: service
        message: late
        misconception: pod-to-service/translated-late
      - cell: "*/source"
        answer: node
        message: as-node
        misconception: pod-to-service/service-is-a-machine
  - id: back
    points: 3
    prediction: hops
    rows: [shop-out, node-in, client-in]
    diagnoses:
      - cell: client-in/source
        answer: shop
        message: stranger
        misconception: pod-to-service/client-sees-the-pod
      - cell: shop-out/source
        answer: service
        message: pod-pretends
        misconception: pod-to-service/translated-late
      - cell: "*/destination"
        answer: service
        message: through-service
        misconception: pod-to-service/service-is-a-machine
  - id: changes
    points: 2
    prediction: changes
    diagnoses:
      - cell: there/hook
        answer: postrouting
        message: after-routing
        misconception: pod-to-service/translated-late
      - cell: back/why
        answer: rule
        message: second-rule
        misconception: pod-to-service/every-packet-is-judged
  - id: known
    points: 2
    prediction: known
    diagnoses:
      - cell: worker-2/sees
        answer: both
        message: everywhere
        misconception: pod-to-service/all-nodes-remember
