schema: workbook.lab/v2
seed: 222
answer: predictions
kind: packet-trace prediction
claims: [003-84, 003-85, 003-89, 003-90, 003-92, 003-199, 003-200, 004-77]
cluster:
  workers: 3
  nodes:
    worker-1: { proxy: { mode: iptables } }
    worker-2: { proxy: { mode: ipvs } }
    worker-3: { proxy: { mode: nftables } }
reducedCluster: true
setUp:
  - kubectl create deployment shop --image=registry.k8s.io/serve_hostname --replicas=3
  - kubectl apply -f shop.yaml
  - sleep 8

predictions:
  - id: modes
    kind: table
    rows: [iptables, ipvs, nftables]
    columns:
      - { id: address, kind: choice, options: [interface, rules] }
      - { id: choice, kind: choice, options: [chance, turns] }
      - { id: localhost, kind: choice, options: [yes, no] }
      - { id: grows, kind: choice, options: [yes, no] }
    given: { ipvs: { grows: no } }
  - { id: twelve, kind: number, unit: count }

runs:
  - each:
      iptables: { node: worker-1, list: iptables -t nat -S KUBE-SERVICES }
      ipvs: { node: worker-2, list: iptables -t nat -S KUBE-SERVICES }
      nftables: { node: worker-3, list: nft list chain ip kube-proxy services }
    steps:
      - ssh <<node>> ip -br addr
      - observe: modes/<<id>>/address
        cel: 'stdout.contains("10.96.0.80") ? "interface" : "rules"'
      - ssh <<node>> ipvsadm -Ln
      - observe: modes/<<id>>/choice
        cel: 'stdout.contains(" rr") ? "turns" : "chance"'
      - ssh <<node>> curl -sS -m 1 localhost:30080
      - { observe: modes/<<id>>/localhost, cel: exitCode == 0 }
      - ssh <<node>> <<list>>
      - kubectl expose deployment shop --name=second --port=81 --target-port=9376
      - sleep 3
      - ssh <<node>> <<list>>
      - observe: modes/<<id>>/grows
        cel: size(stdout) > size(results[3].stdout)
  - steps:
      - ssh worker-2 'for i in 1 2 3 4 5 6 7 8 9 10 11 12; do curl -s 10.96.0.80; done'
      - observe: twelve
        cel: stdout.split("\n").map(pod, size(stdout.findAll(pod))).max()

checks:
  - id: address
    points: 2
    prediction: modes
    columns: [address]
    diagnoses:
      - cell: iptables/address
        answer: interface
        message: everywhere
        misconception: kube-proxy/address-on-interface
      - cell: nftables/address
        answer: interface
        message: everywhere
        misconception: kube-proxy/address-on-interface
  - id: choice
    points: 2
    prediction: modes
    columns: [choice]
    diagnoses:
      - { cell: ipvs/choice, answer: chance, message: always-chance, misconception: kube-proxy/always-chance }
  - id: localhost
    points: 2
    prediction: modes
    columns: [localhost]
    diagnoses:
      - cell: ipvs/localhost
        answer: yes
        message: everywhere
        misconception: kube-proxy/node-port-everywhere
      - cell: nftables/localhost
        answer: yes
        message: everywhere
        misconception: kube-proxy/node-port-everywhere
  - { id: grows, points: 2, prediction: modes, columns: [grows] }
  - { id: twelve, prediction: twelve }
