schema: workbook.lab/v2
seed: 83
answer: predictions
kind: packet-trace prediction
claims: [000-67, 000-68, 000-69, 000-70, 000-71]
simulatedOnly: answers
cluster: { workers: 1 }
reducedCluster: true

predictions:
  - id: anew
    kind: table
    rows: [request, url, connection, client, neighbour]
    columns:
      - { id: "2", kind: mark }
      - { id: "3", kind: mark }
      - { id: "4", kind: mark }
      - { id: "7", kind: mark }

checks:
  - id: same-connection
    points: 3
    prediction: anew
    rows: [request, url]
    diagnoses:
      - cell: request/4
        answer: yes
        message: per-request
        misconception: load-balancing/layer-4-balances-requests
      - cell: url/4
        answer: yes
        message: per-request
        misconception: load-balancing/layer-4-balances-requests
      - { cell: url/3, answer: yes, message: urls, misconception: load-balancing/every-balancer-reads-urls }
  - id: new-connection
    points: 3
    prediction: anew
    rows: [connection]
    diagnoses:
      - { cell: connection/3, answer: yes, message: ports, misconception: load-balancing/routers-read-ports }
  - id: others
    points: 3
    prediction: anew
    rows: [client, neighbour]
    diagnoses:
      - { cell: client/2, answer: yes, message: far, misconception: load-balancing/frames-come-from-afar }
