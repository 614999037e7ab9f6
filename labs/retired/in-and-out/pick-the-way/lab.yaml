schema: workbook.lab/v2
seed: 364
answer: predictions
kind: ordering
claims: [000-73, 002-01, 002-03, 002-07]
simulatedOnly: answers
cluster:
  policies: enforced
  addOns: [ingress-controller]
  loadBalancers: [203.0.113.10, 203.0.113.11, 203.0.113.12]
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
  - kubectl apply -f apps.yaml -f doors.yaml
  - kubectl wait --for=condition=Ready pod --all --timeout=60s
  - kubectl rollout status deployment ingress-controller -n kube-system
  - sleep 2

predictions:
  - id: inside
    kind: classes
    items: [worker, look]
    classes: [cluster-ip, node-port, balancer, ingress, forward]
  - id: office
    kind: classes
    items: [screen, tool]
    classes: [cluster-ip, node-port, balancer, ingress, forward]
  - id: outside
    kind: classes
    items: [game, shops]
    classes: [cluster-ip, node-port, balancer, ingress, forward]

checks:
  - id: inside
    points: 2
    prediction: inside
    diagnoses:
      - cell: look
        answer: node-port
        message: too-much
        misconception: in-and-out/every-look-needs-a-service
  - id: office
    points: 2
    prediction: office
    diagnoses:
      - { cell: "*", answer: cluster-ip, message: not-routed, misconception: in-and-out/cluster-ip-is-routed }
  - id: outside
    points: 2
    prediction: outside
    diagnoses:
      - { cell: game, answer: ingress, message: no-http, misconception: in-and-out/ingress-for-everything }
      - { cell: "*", answer: node-port, message: private, misconception: in-and-out/node-port-is-public }
