schema: workbook.lab/v2
seed: 342
answer: predictions
claims: [003-135, 003-137, 003-140, 003-141]
cluster: { workers: 3, loadBalancers: [203.0.113.10] }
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

predictions:
  - id: policies
    kind: table
    rows: [cluster, local]
    columns:
      - { id: crowded, kind: number, unit: count }
      - { id: single, kind: number, unit: count }
      - { id: empty, kind: choice, options: [yes, no] }
      - { id: sender, kind: choice, options: [client, node] }

runs:
  - each:
      cluster: []
      local:
        - show: kubectl patch service shop -p '{"spec":{"externalTrafficPolicy":"Local"}}'
        - sleep 3
    steps:
      - <<value>>
      - kubectl get pods -o wide
      - curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' http://203.0.113.10/
      - kubectl logs -l app=shop --tail=1
      # A node uses its own address, or that of its bridge for one of its own Pods.
      - observe: policies/<<id>>/sender
        cel: >-
          stdout.findAll("(?m)^\\S+ - - ").exists(line, line.find("\\S+") in owners || line.startsWith("10.244.")) ? "node" : "client"
      - curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' http://worker-1:30080/
      - curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' http://worker-2:30080/
      - curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' http://worker-3:30080/
      - { observe: policies/<<id>>/empty, cel: exitCode == 0 }
      - { remark: shares }
      # The load balancer divides 1200 requests among the nodes that respond. If worker-3 responds without a Pod, every node uses all Pods.
      - observe: policies/<<id>>/<<column>>
        each:
          crowded: { column: crowded, node: worker-1 }
          single: { column: single, node: worker-2 }
        cel: >-
          exitCode == 0 ? 1200 / size(results[0].stdout.findAll("(?m)^shop"))
          : 1200 / size([3, 4, 5].filter(at, results[at].exitCode == 0)) / size(results[0].stdout.findAll("<<node>>"))

checks:
  - id: shares
    points: 4
    prediction: policies
    columns: [crowded, single]
    diagnoses:
      - { cell: local/*, answer: "300", message: even, misconception: ingress-l4/even-per-pod }
      - { cell: cluster/single, answer: "400", message: per-node, misconception: ingress-l4/even-per-pod }
  - id: empty
    points: 2
    prediction: policies
    columns: [empty]
    diagnoses:
      - { cell: local/empty, answer: yes, message: serves, misconception: ingress-l4/every-node-serves }
  - id: sender
    points: 2
    prediction: policies
    columns: [sender]
    diagnoses:
      - { cell: cluster/sender, answer: client, message: always, misconception: ingress-l4/client-is-seen }
