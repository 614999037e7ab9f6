schema: workbook.lab/v2
seed: 573
answer: files
simulatedOnly: add-ons
cluster:
  nodes: [{ name: worker-1, images: all }]
  addOns: [prometheus, ingress-controller]
  flows:
    - { name: pages, to: { serviceIp: 10.96.0.80 }, exchange: { kind: http, port: 80, path: / }, ratePerSecond: 18.8 }
    - {
        name: reports,
        to: { serviceIp: 10.96.0.80 },
        exchange: { kind: http, port: 80, path: /report },
        ratePerSecond: 1.2,
      }
reducedCluster: true
editable: [alerts.yaml]
apply:
  - promtool check rules alerts.yaml
  - kubectl create configmap prometheus-rules -n monitoring --from-file=alerts.yaml --dry-run=client -o yaml | kubectl apply -f -
mayChange: anything
setUp:
  - q() { promtool query instant http://worker-1:30090 "$1"; }
  - kubectl apply -f shop.yaml
  - kubectl expose deployment ingress-controller -n kube-system --name=entrance --cluster-ip=10.96.0.80 --port=80
  - sleep 360
settleSeconds: 16

picture: { view: paging }

checks:
  - { id: outages, points: 3, code: true }
  - { id: days, points: 2, code: true }
  - { id: nights, code: true }
prerequisites:
  days: &useless ["outages:never", "outages:broken", "outages:unlabeled"]
  nights: *useless
