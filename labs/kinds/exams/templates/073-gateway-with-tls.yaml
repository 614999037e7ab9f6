covers: { cka: networking/gateway }
chapter: ingress-l7
variables:
  k: kubectl -n <<namespace>>
  site: <<app>>.<<elsewhere>>.example
  status: [301, 302]
  address: $(<<k>> get gateway <<app>> -o jsonpath='{.status.addresses[0].value}')
cluster: { addOns: [ingress-controller], loadBalancers: [203.0.113.10, 203.0.113.11] }
setUp:
  - mkdir -p /opt/tls && openssl req -x509 -newkey rsa:1024 -nodes -subj /CN=<<site>> -addext subjectAltName=DNS:<<site>> -keyout /opt/tls/site.key -out /opt/tls/site.crt
  - <<k>> create secret tls <<app>>-tls --cert=/opt/tls/site.crt --key=/opt/tls/site.key
  - <<k>> run <<app>> --image=hashicorp/http-echo:1.0 --port=5678 --expose -- -text=<<app>>
  - sleep 3
  - |-
    <<k>> apply -f - <<'EOF'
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
      parentRefs: [{ name: <<app>>, sectionName: http }]
      hostnames: [<<site>>]
      rules: [{ backendRefs: [{ name: <<app>>, port: 5678 }] }]
    EOF
  - sleep 3
durationSeconds: 5
checks:
  - id: secured
    points: 3
    conditions:
      - command: curl -sS -m 2 --cacert /opt/tls/site.crt --resolve <<site>>:443:<<address>> https://<<site>>/cart
        matches: ^<<app>>$
  - id: redirected
    points: 2
    conditions:
      - command: "curl -si -m 2 -H 'Host: <<site>>' <<address>>/cart"
        matches: ^HTTP/1.1 <<status>> [^]*https://<<site>>(:443)?/cart
solution: |
  <<k>> patch gateway <<app>> --type=json -p '
  - op: add
    path: /spec/listeners/-
    value: { name: https, port: 443, protocol: HTTPS, tls: { certificateRefs: [{ name: <<app>>-tls }] } }'
  <<k>> patch httproute <<app>> --type=merge -p '{"spec":{"parentRefs":[{"name":"<<app>>","sectionName":"https"}]}}'
  <<k>> apply -f - <<'EOF'
  apiVersion: gateway.networking.k8s.io/v1
  kind: HTTPRoute
  metadata: { name: <<app>>-redirect }
  spec:
    parentRefs: [{ name: <<app>>, sectionName: http }]
    hostnames: [<<site>>]
    rules:
      - filters: [{ type: RequestRedirect, requestRedirect: { scheme: https, statusCode: <<status>> } }]
  EOF
right:
  host-and-port-named:
    replace:
      { "protocol: HTTPS,": "protocol: HTTPS, hostname: <<site>>,", "scheme: https,": "scheme: https, port: 443," }
wrong:
  route-on-both-listeners: { replace: { ',"sectionName":"https"': "" }, fails: redirected }
  route-not-moved: { replace: { '"sectionName":"https"': '"sectionName":"http"' }, fails: secured }
