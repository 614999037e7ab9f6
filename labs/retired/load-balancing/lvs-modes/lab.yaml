schema: workbook.lab/v2
seed: 82
answer: predictions
kind: packet-trace prediction
claims: [000-67, 000-68, 003-86]
simulatedOnly: answers
cluster: { workers: 1 }
reducedCluster: true

predictions:
  - id: packets
    kind: table
    rows: [nat-request, nat-reply, dr-request, dr-reply, tun-request, tun-reply]
    columns:
      - { id: from, kind: choice, options: [client, virtual, director, server] }
      - { id: to, kind: choice, options: [client, virtual, director, server] }
      - { id: frame, kind: choice, options: [server, director, router] }
  - { id: answers, kind: choice, options: [both, director, server] }

checks:
  - id: nat
    points: 3
    prediction: packets
    rows: [nat-request, nat-reply]
    diagnoses:
      - cell: nat-reply/frame
        answer: router
        message: straight
        misconception: load-balancing/answers-go-straight
  - id: dr
    points: 3
    prediction: packets
    rows: [dr-request, dr-reply]
    diagnoses:
      - cell: dr-request/to
        answer: server
        message: rewritten
        misconception: load-balancing/balancers-rewrite-addresses
      - cell: dr-reply/frame
        answer: director
        message: back
        misconception: load-balancing/answers-come-back
  - id: tun
    points: 3
    prediction: packets
    rows: [tun-request, tun-reply]
    diagnoses:
      - cell: tun-request/to
        answer: virtual
        message: unpacked
        misconception: load-balancing/tunnels-hide-nothing
      - cell: tun-reply/frame
        answer: director
        message: back
        misconception: load-balancing/answers-come-back
  - id: answers
    prediction: answers
    diagnoses:
      - { answer: both, misconception: load-balancing/two-may-answer }
      - { answer: server, misconception: load-balancing/two-may-answer }
