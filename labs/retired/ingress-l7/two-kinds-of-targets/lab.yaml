schema: workbook.lab/v2
seed: 353
answer: predictions
kind: packet-trace prediction
views: [network, cluster]
claims: [000-77, 003-143, 003-147, 003-151, 003-158, 003-159, 003-160, 003-162]
cluster: { addOns: [ingress-controller], loadBalancers: [203.0.113.10] }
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
  - kubectl rollout status deployment ingress-controller -n kube-system
  - kubectl wait --for=condition=Ready pods --all --timeout=30s
  - sleep 1

predictions:
  - id: ways
    kind: table
    rows: [nodes, pods]
    columns:
      - { id: port, kind: choice, options: [node-port, pod-port] }
      - { id: connections, kind: number, unit: count }
      - { id: sender, kind: choice, options: [visitor, node, proxy] }
      - { id: header, kind: choice, options: [visitor, node, proxy] }
  - { id: forged, kind: choice, options: [forged-only, both, real-only] }

runs:
  # nginx logs the client's address first, and the header X-Forwarded-For last.
  - each:
      nodes: >-
        -H 'Host: shop.example' -H 'X-Forwarded-For: 198.51.100.7' http://worker-2:30080/
      pods: >-
        -H 'Host: shop.example' http://203.0.113.10/
    steps:
      - curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' <<value>>
      - kubectl logs deployment/shop --tail=1
      - observe: ways/<<id>>
        cel: >-
          {"sender": stdout.find("^\\S+"), "header": stdout.find("[\\d.]+\"$").find("[\\d.]+")}.transformMap(column, address,
            !(address in owners) ? "visitor" : owners[address].startsWith("node/") ? "node" : "proxy")
      # Each proxy that ends a connection and begins another one adds an address.
      - observe: ways/<<id>>/connections
        cel: size(stdout.find("\"[^\"]*\"$").findAll("[\\d.]+")) + 1
      - kubectl patch service shop -p '{"spec":{"type":"ClusterIP","ports":[{"port":80,"nodePort":null}]}}'
      - sleep 3
      - curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' <<value>>
      - observe: ways/<<id>>/port
        cel: 'exitCode == 0 ? "pod-port" : "node-port"'
  - steps:
      - >-
        curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' -H 'Host: shop.example' http://203.0.113.10/ -H 'X-Forwarded-For: 10.0.0.1'
      - kubectl logs deployment/shop --tail=1
      - observe: forged
        cel: 'stdout.endsWith("\"10.0.0.1\"") ? "forged-only" : stdout.contains("10.0.0.1") ? "both" : "real-only"'

checks:
  - id: port
    points: 2
    prediction: ways
    columns: [port]
    diagnoses:
      - { cell: pods/port, answer: node-port, message: always, misconception: ingress-l7/always-node-port }
  - id: connections
    points: 2
    prediction: ways
    columns: [connections]
    diagnoses:
      - { cell: "*/connections", answer: "1", message: one, misconception: ingress-l7/one-connection }
  - id: sender
    points: 2
    prediction: ways
    columns: [sender]
    diagnoses:
      - { cell: "*/sender", answer: visitor, message: visitor, misconception: ingress-l7/one-connection }
  - { id: header, points: 2, prediction: ways, columns: [header] }
  - id: forged
    points: 2
    prediction: forged
    diagnoses:
      - { answer: forged-only, misconception: ingress-l7/header-is-the-visitor }
      - { answer: real-only, misconception: ingress-l7/header-is-the-visitor }
