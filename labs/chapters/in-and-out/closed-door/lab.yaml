schema: workbook.lab/v2
version: 3
seed: 363
answer: files
kind: fault injection
claims: [002-03, 002-05]
simulatedOnly: add-ons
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
files: [shop.yaml, doors.yaml]
editable: [doors.yaml]
setUp:
  - kubectl apply -f shop.yaml -f doors.yaml
  - kubectl rollout status deployment shop
  - kubectl wait --for=condition=Ready pod/client --timeout=60s
  - kubectl rollout status deployment ingress-controller -n kube-system
mayChange: [Ingress default/shop, Service default/shop, NetworkPolicy default/only-us]
durationSeconds: 3
storyEvents: [PacketDropped]

picture:
  view: requests
  apps: [{ name: shop }]
  requests:
    - { to: shop, command: "curl -sSi -m 40 --resolve shop.example:80:203.0.113.10 http://shop.example" }
    - { to: shop, command: "kubectl exec client -- wget -qO- -T 2 http://shop" }
    - after:
        - kubectl create namespace elsewhere; sleep 1
        - kubectl run stranger -n elsewhere --image=busybox:1.37 -l app.kubernetes.io/name=ingress-controller -- sleep 600; sleep 10
      command: kubectl exec stranger -n elsewhere -- wget -qO- -T 2 http://shop.default
      fails: true
      spare: true
  facts:
    class: { source: ingressclasses, value: workbook, look: kubectl get ingressclasses, hides: [class] }
    labels: { source: [pods, deployments], value: app=shop, look: kubectl get pods --show-labels, hides: [labels] }
    controller:
      source: [pods, deployments]
      value: ingress-controller
      look: kubectl get pods -A --show-labels
      hides: [policy]

checks:
  - { id: taken, points: 2, code: true }
  - { id: backed, points: 2, code: true }
  - { id: open, points: 4, code: true }
  - { id: still-closed, points: 2, guard: true, critical: true, code: true }
prerequisites: { open: [taken, backed] }

replies:
  harms: [open/host]
