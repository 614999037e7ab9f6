schema: workbook.lab/v2
version: 2
seed: 84
answer: files
kind: kubectl task
claims: [000-73, 000-74, 000-75, 000-76, 000-77, 000-78, 000-79]
simulatedOnly: add-ons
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
editable: [ingress.yaml]
setUp:
  - kubectl apply -f shops.yaml
  - kubectl wait --for=condition=Available deployment --all --timeout=60s
  - sleep 5
mayChange:
  - Service default/tea spec.type
  - Service default/tea spec.ports
  - Service default/tea spec.externalTrafficPolicy
durationSeconds: 3

predictions:
  - id: wishes
    kind: table
    rows: [port-80, tea-port, free-port, balancer]
    columns:
      - { id: result, kind: choice, options: [works, range, taken, waits] }

picture:
  view: requests
  apps: [{ name: tea }, { name: coffee }, { name: cake }, { name: bread }]
  requests:
    - { to: tea, command: "curl -isS -m 2 -H 'Host: tea.example' http://203.0.113.10/", matches: tea }
    - { to: coffee, command: "curl -isS -m 2 -H 'Host: coffee.example' http://203.0.113.10/", matches: coffee }
    - { to: cake, command: "curl -isS -m 2 -H 'Host: cake.example' http://203.0.113.10/", matches: cake }
    - { to: bread, command: "curl -isS -m 2 -H 'Host: bread.example' http://203.0.113.10/", matches: bread }

checks:
  - id: wishes
    points: 3
    prediction: wishes
    diagnoses:
      - cell: port-80/result
        answer: works
        message: any-port
        misconception: load-balancing/any-port-will-do
      - cell: balancer/result
        answer: works
        message: free
        misconception: load-balancing/balancers-are-free
  - { id: shops, points: 4, code: true }
  - { id: ports, points: 2, guard: true, code: true }

replies:
  milestones:
    - check: shops
      message: serves
      each: [tea, coffee, cake, bread]
      command: "curl -s -m 2 -H 'Host: <<id>>.example' http://203.0.113.10/"
      matches: ^<<id>>$
