schema: workbook.lab/v2
version: 2
seed: 361
answer: commands
claims: [000-73, 002-01, 002-02, 002-03, 002-07]
simulatedOnly: commands
cluster:
  policies: enforced
  addOns: [ingress-controller]
  loadBalancers: [203.0.113.10, 203.0.113.11, 203.0.113.12]
setUp:
  - kubectl apply -f shop.yaml
  - kubectl rollout status deployment shop
  - kubectl wait --for=condition=Ready pod/client --timeout=60s
  - kubectl rollout status deployment ingress-controller -n kube-system
mayChange:
  - Deployment default/shop spec.replicas
durationSeconds: 3

predictions:
  - id: reach
    kind: table
    rows: [cluster-ip, node-port, balancer, ingress, forward]
    columns:
      - { id: pod, kind: mark }
      - { id: node, kind: mark }
      - { id: office, kind: mark }
      - { id: internet, kind: mark }

checks:
  - id: reach
    points: 4
    prediction: reach
    diagnoses:
      - cell: cluster-ip/office
        answer: yes
        message: cluster-ip
        misconception: in-and-out/cluster-ip-is-routed
      - cell: node-port/internet
        answer: yes
        message: node-port
        misconception: in-and-out/node-port-is-public
  - { id: cluster-ip, code: true }
  - { id: node-port, code: true }
  - { id: balancer, code: true }
  - { id: ingress, code: true }
prerequisites: { ingress:ingress: [cluster-ip:cluster-ip] }
