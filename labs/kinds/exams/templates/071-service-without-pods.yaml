covers: { cka: networking/services, ckad: networking/services }
chapter: stateful
variables:
  k: kubectl -n <<namespace>>
  host: { from: 20, to: 90 }
  port: [8081, 8443, 9200]
cluster:
  outside: [{ name: legacy, ip: 192.0.2.<<host>>, ports: [<<port>>] }]
durationSeconds: 3
checks:
  - id: service
    conditions:
      - object: service/<<other>>
        phrase: spec
        cel: '!has(object.spec.selector) && object.spec.type == "ClusterIP" && object.spec.clusterIP != "None" && object.spec.ports.exists(p, p.port == 80)'
        observed: object.spec
  - id: connected
    points: 3
    conditions:
      - command: ssh worker-1 nc -z -w 2 $(<<k>> get service <<other>> -o jsonpath='{.spec.clusterIP}') 80
solution: |
  <<k>> apply -f - <<'EOF'
  apiVersion: v1
  kind: Service
  metadata: { name: <<other>> }
  spec:
    ports: [{ name: http, port: 80, targetPort: <<port>> }]
  ---
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata:
    name: <<other>>-1
    labels: { kubernetes.io/service-name: <<other>> }
  addressType: IPv4
  ports: [{ port: <<port>>, name: http }]
  endpoints: [{ addresses: [192.0.2.<<host>>] }]
  EOF
right:
  unnamed-ports: { replace: { "name: http, ": "", ", name: http": "" } }
wrong:
  names-differ: { replace: { ", name: http": "" }, fails: connected }
  label-missing: { replace: { "kubernetes.io/service-name": app }, fails: connected }
