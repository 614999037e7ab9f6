schema: workbook.lab/v2
version: 2
seed: 3507
answer: files
simulatedOnly: add-ons
cluster: { workers: 1, addOns: [ingress-controller], loadBalancers: [203.0.113.10] }
reducedCluster: everyday
editable: [route.yaml]
setUp:
  - kubectl run stable --image=hashicorp/http-echo:1.0 --port=5678 --expose -- -text=stable
  - kubectl run canary --image=hashicorp/http-echo:1.0 --port=5678 --expose -- -text=canary
  - sleep 5
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: { name: public }
    spec:
      gatewayClassName: workbook
      listeners: [{ name: http, port: 80, protocol: HTTP }]
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      name: shop
    spec:
      parentRefs:
        - name: public
      hostnames:
        - shop.example
      rules:
        - backendRefs:
            - name: stable
              port: 5678
    EOF
  - sleep 45
mayChange: [HTTPRoute default/shop]
durationSeconds: 60

picture:
  view: requests
  apps: [{ name: canary }, { name: stable }]
  requests:
    - {
        to: { stable: 75, canary: 25 },
        label: GET /,
        command: "curl -si -m 2 -H 'Host: shop.example' http://203.0.113.10/",
      }
    - to: canary
      label: GET /cart
      command: "curl -si -m 2 -H 'Host: shop.example' -H 'X-Tester: yes' http://203.0.113.10/cart"
    - to: stable
      label: GET /checkout/pay
      command: "curl -si -m 2 -H 'Host: shop.example' -H 'X-Tester: yes' http://203.0.113.10/checkout/pay"

checks:
  - { id: split, points: 2, code: true }
  - { id: testers, points: 2, code: true }
  - { id: checkout, points: 2, code: true }
  - { id: others, scope: true }
prerequisites: { checkout:checkout/release: [split] }

diagnoses:
  - message: split/everyone
    checks: [split]
    object: httproutes.gateway.networking.k8s.io/shop
    cel: >-
      object.spec.rules.all(r, r.backendRefs.filter(b, b.?weight.orValue(1) > 0).map(b, b.name) == ["canary"])

replies:
  harms: [split/everyone]
