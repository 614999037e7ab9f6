schema: workbook.lab/v2
version: 3
seed: 364
answer: files
kind: fault injection
claims: [002-02, 002-06]
simulatedOnly: add-ons
cluster:
  addOns: [external-dns]
  loadBalancers: [203.0.113.10, 203.0.113.11, 203.0.113.12]
  outside:
    - { name: public-dns, ip: 198.51.100.53, ports: [53], records: {} }
  internet: { addresses: { worker-1: 203.0.113.21, worker-2: 203.0.113.22 }, visitor: 198.51.100.20 }
reducedCluster:
  controllers:
    - deployment
    - replica-set
    - endpoint-slice
    - garbage-collector
    - service-account
    - node-lifecycle
    - service-load-balancer
files: [pods.yaml, services.yaml]
editable: [services.yaml]
setUp:
  - kubectl apply -f pods.yaml -f services.yaml
  - kubectl wait --for=condition=Ready pods --all --timeout=60s
  - sleep 3
mayChange: [Service default/*]
durationSeconds: 5

predictions:
  - id: names
    kind: table
    rows: [pay, play, shop]
    columns:
      - { id: record, kind: choice, options: [none, cluster-ip, node, public] }
      - { id: opens, kind: choice, options: [yes, no] }

runs:
  - each: { pay: "", play: ":30080", shop: "" }
    steps:
      - { show: kubectl get service <<id>> }
      - kubectl exec client -- nslookup <<id>>.example 198.51.100.53
      - observe: names/<<id>>/record
        cel: >-
          [stdout.find("Name:.*\\n.*").find("\\S+$")].map(address,
            address == "" ? "none"
            : address.startsWith("203.0.113.") ? "public"
            : owners[address].startsWith("node/") ? "node" : "cluster-ip")[0]
      - curl -sS -m 2 http://<<id>>.example<<value>>/
      - { observe: names/<<id>>/opens, cel: stdout == "<<id>>" }

checks:
  - { id: record, points: 3, prediction: names, columns: [record] }
  - id: opens
    points: 3
    prediction: names
    columns: [opens]
    diagnoses:
      - cell: pay/opens
        answer: yes
        message: a-name-is-a-door
        misconception: in-and-out/a-name-is-a-door
      - cell: play/opens
        answer: yes
        message: a-name-is-a-door
        misconception: in-and-out/a-name-is-a-door
  - id: pay
    points: 3
    conditions:
      - command: curl -s -m 2 http://pay.example/ | grep -q . || kubectl exec client -- nslookup pay.example 198.51.100.53 || true
        cel: stdout + stderr == ""
        observed: stdout.find("Name:.*\\n.*").find("\\S+$")
      - message: pay/other
        command: curl -s -m 2 http://pay.example/
        cel: stdout == "pay"
  - id: shop
    guard: true
    critical: true
    conditions:
      - command: curl -s -m 2 http://shop.example/ | grep -q . || kubectl exec client -- nslookup shop.example 198.51.100.53 || true
        cel: stdout + stderr == ""
        observed: stdout.find("Name:.*\\n.*").find("\\S+$")
      - message: shop/other
        command: curl -s -m 2 http://shop.example/
        cel: stdout == "shop"
  - id: play
    guard: true
    critical: true
    conditions:
      - command: kubectl exec client -- wget -q -T 2 -O - http://192.168.64.3:30080
        cel: stdout == "play"
