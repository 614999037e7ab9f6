schema: workbook.lab/v2
version: 2
seed: 355
answer: commands
kind: fault injection
claims: [000-78, 003-142, 003-147, 003-149, 004-08]
simulatedOnly: commands
cluster: { addOns: [ingress-controller], loadBalancers: [203.0.113.10] }
setUp:
  - kubectl apply -f sites.yaml
  - kubectl rollout status deployment ingress-controller -n kube-system
  - kubectl wait --for=condition=Ready pods --all --timeout=30s
  - sleep 1
mayChange:
  - Ingress default/*
  - Service default/*
  - Deployment default/menu spec.replicas
  - Deployment default/menu spec.template.metadata
  - Deployment default/pay spec.replicas
  - Deployment default/pay spec.template.metadata
  - Deployment default/news spec.replicas
  - Deployment default/news spec.template.metadata
  - Deployment default/bank spec.replicas
  - Deployment default/bank spec.template.metadata
# Long enough for new Pods to start, and for the controller to see the change.
durationSeconds: 10

picture:
  view: requests
  apps: [{ name: menu }, { name: pay }, { name: news }, { name: bank }]
  requests:
    # In the order of the steps, because the picture explains the first fault.
    - { to: menu, command: "curl -si -m 2 -H 'Host: menu.example' http://203.0.113.10/today" }
    - { to: pay, command: "curl -si -m 2 -H 'Host: pay.example' http://203.0.113.10/" }
    - { to: news, command: "curl -si -m 2 -H 'Host: news.example' http://203.0.113.10/" }
    - { to: bank, command: "curl -si -m 2 -H 'Host: bank.example' http://203.0.113.10/" }
  facts:
    path:
      source: ingresses
      value: Exact
      look: kubectl get ingress,service menu -o yaml
      hides: [rules menu, service menu]
    port:
      source: [services, endpoints, endpointslices]
      value: "8080"
      look: kubectl get ingress,service pay -o yaml
      hides: [rules pay, service pay]
    selector:
      source: services
      value: app=newspaper
      look: kubectl get ingress,service news -o yaml
      hides: [rules news, service news]
    protocol:
      source: [services, endpointslices]
      value: appProtocol https
      look: kubectl get ingress,service bank -o yaml
      hides: [rules bank, service bank]

checks:
  - { id: menu, points: 2, code: true }
  - { id: pay, points: 2, code: true }
  - { id: news, points: 2, code: true }
  - { id: bank, points: 2, code: true }
