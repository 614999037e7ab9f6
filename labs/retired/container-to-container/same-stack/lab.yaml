schema: workbook.lab/v2
seed: 282
answer: predictions
kind: packet-trace prediction
claims: [000-42, 000-45, 000-86, 000-89, 001-75, 001-76, 003-31]
simulatedOnly: answers
cluster: { workers: 1 }
reducedCluster: true
setUp: [kubectl apply -f pods.yaml, sleep 12]

predictions:
  - id: calls
    kind: table
    rows: [sidecar-localhost, sidecar-address, other-localhost, other-address]
    columns:
      - { id: device, kind: choice, options: [lo, eth0] }
      - { id: from, kind: choice, options: [loopback, pair, other] }
      - { id: end, kind: choice, options: [answer, refused] }
  - { id: hooks, kind: order, steps: [input, output, prerouting, postrouting] }

runs:
  - each:
      sidecar-localhost: { caller: pair -c sidecar, host: localhost }
      sidecar-address: { caller: pair -c sidecar, host: <<pod/pair>> }
      other-localhost: { caller: other -c client, host: localhost }
      other-address: { caller: other -c client, host: <<pod/pair>> }
    steps:
      - kubectl exec <<caller>> -- curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' <<host>>:8080
      - observe: calls/<<id>>/device
        cel: packets.filter(p, p.step == "out" && p.kind == "TCP S")[0].device
      - observe: calls/<<id>>/from
        cel: >-
          {"pod/pair": "pair", "pod/other": "other", "127.0.0.1": "loopback"}
          [packets.filter(p, p.step == "out" && p.kind == "TCP S")[0].from]
      - observe: calls/<<id>>/end
        cel: 'packets.exists(p, p.kind == "TCP R.") ? "refused" : "answer"'
  - steps:
      - kubectl exec pair -c sidecar -- curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' localhost:8080
      - observe: hooks
        cel: >-
          packets.filter(p, p.kind == "TCP S").map(p, p.step.lowerAscii())
          .filter(step, step in ["input", "output", "prerouting", "postrouting"])

checks:
  - id: device
    points: 2
    prediction: calls
    columns: [device]
    diagnoses:
      - cell: sidecar-localhost/device
        answer: eth0
        message: out-and-back
        misconception: container-to-container/localhost-leaves
      - cell: sidecar-address/device
        answer: eth0
        message: own-address
        misconception: container-to-container/own-address-leaves
  - id: from
    points: 2
    prediction: calls
    columns: [from]
    diagnoses:
      - cell: sidecar-address/from
        answer: loopback
        message: always-loopback
        misconception: container-to-container/own-address-leaves
  - id: end
    points: 2
    prediction: calls
    columns: [end]
    diagnoses:
      - cell: other-localhost/end
        answer: answer
        message: shared
        misconception: container-to-container/one-localhost
  - id: hooks
    points: 2
    prediction: hooks
    before: [[output, postrouting], [postrouting, prerouting], [prerouting, input]]
