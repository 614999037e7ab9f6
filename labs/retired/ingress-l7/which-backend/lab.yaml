schema: workbook.lab/v2
seed: 351
answer: predictions
claims: [000-70, 003-142, 003-149, 003-157, 003-161]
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
files: [rules.yaml, programs.yaml]
setUp:
  - kubectl apply -f programs.yaml -f rules.yaml
  - kubectl rollout status deployment ingress-controller -n kube-system
  - kubectl wait --for=condition=Ready pods --all --timeout=30s
  - sleep 1

predictions:
  - id: backends
    kind: table
    rows: [page, slash, card, cartoons, capital, north, deeper, nobody]
    columns:
      - { id: service, kind: choice, options: [home, cart, cart-page, pay, partners, others, none] }

runs:
  - each:
      page: { host: shop.example, path: /cart }
      slash: { host: shop.example, path: /cart/ }
      card: { host: shop.example, path: /cart/pay/card }
      cartoons: { host: shop.example, path: /cartoons }
      capital: { host: shop.example, path: /Cart }
      north: { host: north.shop.example, path: /cart }
      deeper: { host: a.north.shop.example, path: /cart }
      nobody: { host: a.north.shop.example, path: / }
    steps:
      - curl -s --resolve <<host>>:80:203.0.113.10 http://<<host>><<path>>
      - observe: backends/<<id>>/service
        cel: 'stdout.contains("Not Found") ? "none" : stdout'

checks:
  - id: longest
    points: 3
    prediction: backends
    rows: [page, slash, card]
    diagnoses:
      - { cell: "*/service", answer: home, message: first-rule, misconception: ingress-l7/first-rule-wins }
  - id: elements
    points: 3
    prediction: backends
    rows: [cartoons, capital]
    diagnoses:
      - { cell: cartoons/service, answer: cart, message: text, misconception: ingress-l7/prefix-is-text }
  - id: hosts
    points: 3
    prediction: backends
    rows: [north, deeper, nobody]
    diagnoses:
      - cell: north/service
        answer: others
        message: path-first
        misconception: ingress-l7/path-before-host
      - cell: "*/service"
        answer: partners
        message: any-depth
        misconception: ingress-l7/star-is-everything
