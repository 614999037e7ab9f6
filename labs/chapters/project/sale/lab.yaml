schema: workbook.lab/v2
version: 3
continues: intruder
answer: files
cluster:
  nodes:
    - { name: worker-1, images: all, labels: { disk: ssd } }
    - { name: worker-2, images: all }
    - { name: worker-3, images: all, taints: [{ key: old, effect: PreferNoSchedule }] }
  loadBalancers: [203.0.113.10, 203.0.113.11, 203.0.113.12]
  outside: [{ name: warehouse, ip: 192.0.2.25, ports: [80] }]
  addOns: [prometheus, local-path-provisioner, ingress-controller, metrics-server]
  policies: enforced
setUp:
  - kubectl create namespace provider
  - kubectl create secret generic database --from-literal=password=first-flush-1848
  - >-
    openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -keyout /tmp/tea.key -out /tmp/tea.crt -subj /CN=tea.example
    -addext subjectAltName=DNS:tea.example,DNS:staging.tea.example
  - kubectl create secret tls tea-tls --cert=/tmp/tea.crt --key=/tmp/tea.key
  - kubectl create namespace staging
  - kubectl create secret generic database -n staging --from-literal=password=second-infusion
  - kubectl create secret tls tea-tls -n staging --cert=/tmp/tea.crt --key=/tmp/tea.key
  - kubectl apply -f provided/redis.yaml -f provided/staging-redis.yaml
  - kubectl wait --for=condition=Available deployment --all --all-namespaces
  - kubectl taint node worker-1 reserved:NoSchedule

days:
  # These receipts keep five workers busy.
  rush:
    durationSeconds: 195
    faults:
      - id: rush
        atSeconds: 1
        steps:
          - faults:
              - kind: shop-customers
                customers: { name: bargain, service: web, everySeconds: 6, quantity: 7, orders: 20 }
  drain:
    durationSeconds: 245
    customers: [{ name: undisturbed, address: 203.0.113.10, https: true, host: tea.example, everySeconds: 12 }]
    faults:
      - { id: drain, atSeconds: 2, steps: [{ background: sh provided/patch-nodes.sh }] }
    # The drains leave every Pod on worker-2, and the scheduler spreads only new ones.
    cleanUp: ["kubectl delete pods -l 'app in (web,api,worker)' --wait=false"]
  lost-node:
    durationSeconds: 110
    customers: [{ name: returning, service: web, atSeconds: 72, everySeconds: 2, orders: 2 }]
    faults:
      - { id: lost-node, atSeconds: 2, crashNode: worker-2 }

# Without the taint, the Pods of an earlier stage could sit out the drains on worker-1.
year:
  receiptSeconds: 60
  reportSeconds: 200
  setUp: [kubectl taint node worker-1 reserved:NoSchedule --overwrite]

picture:
  view: shop
  parts: [web, api, database, queue, worker, report]
  limits: { drainSeconds: 3, pageSeconds: 300 }

checks:
  - { id: sale, day: rush, points: 3, code: true }
  - { id: drain, day: drain, points: 3, code: true }
  - { id: lost-node, day: lost-node, points: 3, code: true }
  - { id: reserved, day: rush, guard: true, code: true }
prerequisites:
  sale: [orders]
  drain: [orders, https]
  lost-node: [orders]
