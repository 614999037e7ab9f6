schema: workbook.lab/v2
version: 2
seed: 343
answer: commands
kind: fault injection
claims: [001-68, 003-133, 003-134, 003-135, 004-62]
simulatedOnly: commands
cluster: { loadBalancers: [203.0.113.10, 203.0.113.11, 203.0.113.12] }
files: [old.yaml, menu.yaml, news.yaml, shop.yaml]
setUp:
  - kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers=
  - kubectl apply -f old.yaml
  - sleep 2
  - kubectl apply -f menu.yaml
  - sleep 2
  - kubectl apply -f news.yaml -f shop.yaml
  - kubectl wait --for=condition=Ready pods --all --timeout=30s
  - sleep 2
mayChange: [Service default/*, Node worker-1 metadata.labels, Node worker-2 metadata.labels]
# The controller tries again later each time, after five minutes at the latest. Source: service controller, maxRetryDelay.
durationSeconds: 310

picture:
  view: pool
  of: load-balancers
  needs: [menu, news, shop]
  facts:
    excluded:
      source: nodes
      value: exclude-from-external-load-balancers
      look: kubectl get nodes --show-labels
      hides: [node]
    exhausted:
      source: events
      value: no address is left
      look: kubectl describe service news
      hides: [service news, service beta, service summer-sale]
    class:
      source: [services, shop.yaml]
      value: loadBalancerClass
      look: kubectl get service shop -o yaml
      hides: [service shop]

checks:
  - { id: menu, points: 3, code: true }
  - { id: news, points: 3, code: true }
  - { id: shop, points: 3, code: true }

replies:
  harms: [restricted, borrowed]
