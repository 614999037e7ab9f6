schema: workbook.lab/v2
version: 3
continues: database
answer: files
cluster:
  nodes:
    - { name: worker-1, images: all }
    - { name: worker-2, images: all }
    - { name: worker-3, images: all }
  loadBalancers: [203.0.113.10, 203.0.113.11, 203.0.113.12]
  outside: [{ name: warehouse, ip: 192.0.2.25, ports: [80] }]
  addOns: [prometheus, local-path-provisioner, ingress-controller]
setUp:
  - kubectl create namespace provider
  - kubectl create secret generic database --from-literal=password=first-flush-1848
  - >-
    openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -keyout /tmp/tea.key -out /tmp/tea.crt -subj /CN=tea.example
    -addext subjectAltName=DNS:tea.example,DNS:staging.tea.example
  - kubectl create secret tls tea-tls --cert=/tmp/tea.crt --key=/tmp/tea.key
  - kubectl apply -f provided/redis.yaml
  - kubectl wait --for=condition=Available deployment --all --all-namespaces

picture:
  view: requests
  apps: [{ name: web }]
  requests:
    - to: web
      service: web
      label: https /
      command: curl -sSi -m 6 --cacert /tmp/tea.crt --resolve tea.example:443:203.0.113.10 https://tea.example/
    - to: web
      service: web
      label: https /orders
      command: >-
        curl -sSi -m 6 --cacert /tmp/tea.crt --resolve tea.example:443:203.0.113.10
        -d tea=sencha https://tea.example/orders
    - label: https /metrics
      command: curl -sSi -m 6 --cacert /tmp/tea.crt --resolve tea.example:443:203.0.113.10 https://tea.example/metrics
      fails: true
    - label: http /
      command: curl -sSi -m 6 --resolve tea.example:80:203.0.113.10 http://tea.example/
      matches: ^HTTP/\S+ 30[1278]
    - service: web
      command: curl -sSi -m 2 http://203.0.113.11/metrics
      fails: true
      spare: true

retires: [open]
checks:
  - { id: https, points: 3, code: true }
  - { id: plain-http, points: 2, code: true }
  - { id: internal, points: 2, code: true }
prerequisites:
  https: [orders]
  internal: [https]
