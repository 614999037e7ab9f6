schema: workbook.lab/v2
version: 2
continues: receipts
answer: files

days:
  good-release:
    durationSeconds: 245
    customers: [{ name: morning, service: web, everySeconds: 7 }]
    faults:
      - { id: good-release, atSeconds: 5, steps: [{ background: sh provided/release.sh 1.1 }] }
      - atSeconds: 0
        forSeconds: 244
        delay: { from: control-plane/kube-apiserver, to: worker-1/kube-proxy, millis: 2000 }
      - atSeconds: 0
        forSeconds: 244
        delay: { from: control-plane/kube-apiserver, to: worker-2/kube-proxy, millis: 2000 }
      - atSeconds: 0
        forSeconds: 244
        delay: { from: control-plane/kube-apiserver, to: worker-3/kube-proxy, millis: 2000 }
  bad-release:
    durationSeconds: 65
    customers: [{ name: noon, service: web, everySeconds: 12 }]
    faults:
      - { id: bad-release, atSeconds: 5, steps: [{ background: sh provided/release.sh 1.2 }] }
  large-order:
    durationSeconds: 50
    customers: [{ name: wholesale, service: web, atSeconds: 1, orders: 1, quantity: 10 }]
    faults:
      - id: large-order
        atSeconds: 3
        steps: [{ background: kubectl delete pods -l app=worker --wait=false }]

picture:
  view: shop
  parts: [web, api, database, queue, worker, report]
  public: true
  limits: { drainSeconds: 3 }

checks:
  - { id: slow-start, day: good-release, points: 3, code: true }
  - { id: broken-release, day: bad-release, points: 2, code: true }
  - { id: half-sent, day: large-order, points: 2, code: true }
prerequisites:
  slow-start: [orders]
  broken-release: [orders, receipts]
  half-sent: [orders, receipts]
