covers: { cka: networking/gateway }
chapter: releases
variables:
  k: kubectl -n <<namespace>>
  split:
    - { old: 90, new: 10 }
    - { old: 80, new: 20 }
    - { old: 75, new: 25 }
  header: [x-preview, x-beta, x-tester]
  curl: >-
    curl -s -m 2 -H 'Host: <<app>>.example' $(kubectl -n <<elsewhere>> get gateway shared -o jsonpath='{.status.addresses[0].value}')
cluster: { addOns: [ingress-controller], loadBalancers: [203.0.113.10, 203.0.113.11] }
setUp:
  - kubectl create namespace <<elsewhere>>
  - for version in v1 v2; do <<k>> run <<app>>-$version --image=hashicorp/http-echo:1.0 --port=5678 --expose -- -text=$version; done
  - sleep 3
  - |-
    kubectl -n <<elsewhere>> apply -f - <<'EOF'
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: { name: shared }
    spec:
      gatewayClassName: workbook
      listeners: [{ name: http, port: 80, protocol: HTTP, allowedRoutes: { namespaces: { from: All } } }]
    EOF
  - sleep 3
mayChange: []
durationSeconds: 5
checks:
  - id: attached
    conditions:
      - { command: <<curl>>, matches: "^v[12]$" }
      - { object: httproutes.gateway.networking.k8s.io/<<app>>, field: spec.hostnames.*, equals: <<app>>.example }
  - id: header
    points: 2
    conditions:
      - { command: "for n in 1 2 3 4; do <<curl>>/cart -H '<<header>>: yes'; done", matches: '^(v2\s*){4}$' }
  - id: weights
    points: 2
    conditions:
      - object: httproutes.gateway.networking.k8s.io/<<app>>
        phrase: weights
        cel: >-
          object.spec.rules.exists(r, r.?matches.orValue([]).all(m, !has(m.headers)) && size(r.backendRefs) == 2
          && r.backendRefs.exists(a, a.name == "<<app>>-v1" && a.port == 5678 && a.?weight.orValue(1) > 0 && r.backendRefs.exists(b,
          b.name == "<<app>>-v2" && b.port == 5678 && a.?weight.orValue(1) * <<split.new>> == b.?weight.orValue(1) * <<split.old>>)))
        observed: object.spec.rules.map(r, r.backendRefs.map(b, b.name + "=" + string(b.?weight.orValue(1))).join(" ")).join(", ")
solution: |
  <<k>> get services
  <<k>> apply -f - <<'EOF'
  apiVersion: gateway.networking.k8s.io/v1
  kind: HTTPRoute
  metadata: { name: <<app>> }
  spec:
    parentRefs: [{ name: shared, namespace: <<elsewhere>> }]
    hostnames: [<<app>>.example]
    rules:
      - matches: [{ headers: [{ name: <<header>>, value: "yes" }] }]
        backendRefs: [{ name: <<app>>-v2, port: 5678 }]
      - backendRefs:
          - { name: <<app>>-v1, port: 5678, weight: <<split.old>> }
          - { name: <<app>>-v2, port: 5678, weight: <<split.new>> }
  EOF
right:
  other-scale:
    {
      replace: { "weight: <<split.old>>": "weight: <<split.old>>0", "weight: <<split.new>>": "weight: <<split.new>>0" },
    }
wrong:
  gateway-of-this-namespace: { replace: { ", namespace: <<elsewhere>>": "" }, fails: attached }
  one-weight: { replace: { ", weight: <<split.old>>": "" }, fails: weights }
