schema: workbook.lab/v2
seed: 102
answer: predictions
kind: packet-trace prediction
claims: [000-88, 000-91, 000-92, 003-19, 003-20, 003-21]
simulatedOnly: answers
cluster: { loadBalancers: [203.0.113.10] }
reducedCluster:
  controllers:
    - deployment
    - replica-set
    - endpoint-slice
    - garbage-collector
    - service-account
    - node-lifecycle
    - service-load-balancer
setUp:
  - kubectl apply -f shop.yaml
  - kubectl wait --for=condition=Ready pods --all --timeout=30s
  - sleep 2
  - ssh worker-1 ping -c 1 192.168.64.4

predictions:
  - id: visits
    kind: table
    rows: [same-pod, other-pod, through-service, own-node, cluster, local]
    columns:
      - { id: seen, kind: choice, options: [loopback, shop, guest, node, outside] }

runs:
  - each:
      same-pod: kubectl exec shop -c side -- curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' localhost
      other-pod: kubectl exec guest -- curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' <<pod/shop>>
      through-service: kubectl exec guest -- curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' 10.96.0.50
      own-node: ssh worker-1 "curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' <<pod/shop>>"
      cluster: curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' http://203.0.113.10/
      local:
        - kubectl patch service shop -p '{"spec":{"externalTrafficPolicy":"Local"}}'
        - sleep 3
        - curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' http://203.0.113.10/
    steps:
      - { show: kubectl get pods -o wide }
      - <<value>>
      - kubectl logs shop -c web --tail=1
      # A node uses its own address, or that of its bridge.
      - observe: visits/<<id>>/seen
        cel: >-
          [owners[?stdout.find("\\S+")].orValue("")].map(owner,
            owner.startsWith("pod/") ? owner.split("/")[1]
            : owner.startsWith("node/") || stdout.matches("^10\\.244\\.\\d+\\.1 ") ? "node"
            : stdout.startsWith("127.") ? "loopback" : "outside")[0]

checks:
  - id: inside
    points: 2
    prediction: visits
    rows: [same-pod, other-pod]
    diagnoses:
      - { cell: same-pod/seen, answer: shop, message: own-address, misconception: network-model/one-ip-each }
  - id: service
    points: 2
    prediction: visits
    rows: [through-service]
    diagnoses:
      - cell: through-service/seen
        answer: node
        message: node
        misconception: network-model/service-hides-the-client
  - { id: node, points: 2, prediction: visits, rows: [own-node] }
  - id: outside
    points: 3
    prediction: visits
    rows: [cluster, local]
    diagnoses:
      - cell: cluster/seen
        answer: outside
        message: always
        misconception: network-model/client-is-always-seen
