schema: workbook.lab/v2
seed: 315
answer: predictions
claims: [003-84, 003-87, 003-89, 003-91, 003-92]
cluster:
  workers: 3
  nodes:
    worker-1: { proxy: { mode: iptables } }
    worker-2: { proxy: { mode: ipvs } }
    worker-3: { proxy: { mode: nftables } }
reducedCluster: true
setUp: [kubectl apply -f first.yaml, sleep 3]

predictions:
  - { id: rules, kind: table, rows: ["10", "1000", "10000"], columns: [{ id: rules, kind: number, unit: count }] }
  - id: walk
    kind: table
    rows: [iptables, ipvs, nftables]
    columns:
      - { id: first, kind: choice, options: [none, few, thousands] }
      - { id: later, kind: choice, options: [none, few, thousands] }
    given: { ipvs: { later: none }, nftables: { later: none } }
  - { id: mode, kind: choice, options: [iptables, ipvs, nftables] }

runs:
  - steps:
      - ssh worker-1 'iptables-save -t nat | grep -c ^-A'
      - { show: kubectl apply -f second.yaml }
      - sleep 3
      - ssh worker-1 'iptables-save -t nat | grep -c ^-A'
      - { remark: extrapolated }
      - observe: rules/<<id>>/rules
        each: [10, 1000, 10000]
        cel: <<id>> * (int(stdout) - int(results[0].stdout))
  - each:
      iptables: { node: worker-1, list: iptables -t nat -S KUBE-SERVICES }
      ipvs: { node: worker-2, list: iptables -t nat -S KUBE-SERVICES }
      nftables: { node: worker-3, list: nft list chain ip kube-proxy services }
    steps:
      - ssh <<node>> <<list>>
      - { show: kubectl apply -f second.yaml }
      - sleep 3
      - ssh <<node>> <<list>>
      - observe: walk/<<id>>/first
        cel: 'stdout == results[0].stdout ? "few" : "thousands"'
      - ssh <<node>> "curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' 10.96.0.1:443"
      # The third packet of a connection has its address replaced without any rule.
      - observe: walk/<<id>>/later
        cel: 'lastPackets.exists(p, p.kind == "TCP ." && p.decision == "translated" && p.row.contains("DNAT")) ? "thousands" : "none"'
  # IPVS mode is deprecated, so only the other two are compared.
  - steps:
      - ssh worker-1 iptables -t nat -S KUBE-SERVICES
      - ssh worker-3 nft list chain ip kube-proxy services
      - { show: kubectl apply -f second.yaml }
      - sleep 3
      - ssh worker-1 iptables -t nat -S KUBE-SERVICES
      - ssh worker-3 nft list chain ip kube-proxy services
      - observe: mode
        cel: '["iptables", "nftables"][[results[0] == results[2], results[1] == results[3]].indexOf(true)]'

checks:
  - id: rules
    points: 3
    prediction: rules
    tolerance: { rules: { factor: 1.6 } }
    diagnoses:
      - { cell: 10/rules, answer: 10, message: one-each, misconception: pod-to-service/one-rule-per-service }
      - cell: 1000/rules
        answer: 1000
        message: one-each
        misconception: pod-to-service/one-rule-per-service
      - cell: 10000/rules
        answer: 10000
        message: one-each
        misconception: pod-to-service/one-rule-per-service
  - id: walk
    points: 3
    prediction: walk
    diagnoses:
      - cell: iptables/later
        answer: thousands
        message: always
        misconception: pod-to-service/every-packet-is-judged
  - id: mode
    points: 2
    prediction: mode
    diagnoses:
      - { answer: ipvs, misconception: kube-proxy/ipvs-has-a-future }
