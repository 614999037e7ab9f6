covers: { cka: networking/gateway }
chapter: ingress-l7
variables:
  path: [/api, /v2, /admin]
  site: <<app>>.example
  curl: >-
    curl -s -m 2 http://$(kubectl -n <<namespace>> get gateway <<app>> -o jsonpath='{.status.addresses[0].value}')
  withoutIngress: [[kubectl -n <<namespace>> delete ingress --all, sleep 2]]
cluster: { addOns: [ingress-controller], loadBalancers: [203.0.113.10, 203.0.113.11] }
setUp:
  - kubectl -n <<namespace>> run <<app>> --image=hashicorp/http-echo:1.0 --port=5678 --expose -- -text=<<app>>
  - kubectl -n <<namespace>> run <<other>> --image=hashicorp/http-echo:1.0 --port=5678 --expose -- -text=<<other>>
  - kubectl -n <<namespace>> create ingress <<app>> --class=workbook --rule='<<site>>/*=<<app>>:5678' --rule='<<site>><<path>>*=<<other>>:5678'
  - sleep 10
durationSeconds: 10
checks:
  - id: gateway
    conditions:
      - object: gateways.gateway.networking.k8s.io/<<app>>
        phrase: gateway
        cel: object.spec.gatewayClassName == "workbook" && object.spec.listeners.exists(l, l.port == 80 && l.protocol == "HTTP")
        observed: object.spec
  - id: routes
    points: 3
    conditions:
      - each: { <<app>>: /about, <<other>>: <<path>>/items }
        after: [<<withoutIngress>>]
        command: "<<curl>><value> -H 'Host: <<site>>'"
        matches: ^<id>$
      - after: [<<withoutIngress>>]
        command: "<<curl>>/ -H 'Host: unknown.example'"
        cel: stdout != "<<app>>"
  - id: removed
    conditions:
      - { object: ingress/<<app>>, absent: true }
      - { objects: httproutes.gateway.networking.k8s.io, phrase: route, cel: size(objects) > 0 }
solution: |
  kubectl -n <<namespace>> describe ingress <<app>>
  kubectl -n <<namespace>> apply -f - <<'EOF'
  apiVersion: gateway.networking.k8s.io/v1
  kind: Gateway
  metadata: { name: <<app>> }
  spec:
    gatewayClassName: workbook
    listeners: [{ name: http, port: 80, protocol: HTTP }]
  ---
  apiVersion: gateway.networking.k8s.io/v1
  kind: HTTPRoute
  metadata: { name: <<app>> }
  spec:
    parentRefs: [{ name: <<app>> }]
    hostnames: [<<site>>]
    rules:
      - matches: [{ path: { type: PathPrefix, value: <<path>> } }]
        backendRefs: [{ name: <<other>>, port: 5678 }]
      - backendRefs: [{ name: <<app>>, port: 5678 }]
  EOF
  kubectl -n <<namespace>> delete ingress <<app>>
right:
  host-on-the-listener:
    replace: { "hostnames: [<<site>>]": "", "protocol: HTTP }": "protocol: HTTP, hostname: <<site>> }" }
wrong:
  exact-path: { replace: { PathPrefix: Exact }, fails: routes }
  every-host: { replace: { "hostnames: [<<site>>]": "" }, fails: routes }
