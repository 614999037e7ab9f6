covers: { cka: troubleshooting/networking, ckad: networking/ingress }
chapter: ingress-l7
variables:
  k: kubectl -n <<namespace>>
  class: [nginx, traefik, public]
  port: [8000, 8080, 9000]
  path: [/api, /files, /admin]
  curl: "curl -s -m 2 -H 'Host: <<app>>.example' 203.0.113.10"
cluster: { addOns: [ingress-controller], loadBalancers: [203.0.113.10] }
setUp:
  - <<k>> run <<app>> --image=hashicorp/http-echo:1.0 -- -text=<<app>>
  - <<k>> run <<other>> --image=hashicorp/http-echo:1.0 -- -text=<<other>>
  - <<k>> expose pod <<app>> --port=<<port>> --target-port=5678
  - <<k>> expose pod <<other>> --name=<<other>>-v2 --port=80 --target-port=5678
  - <<k>> create ingress <<app>> --class=<<class>> --rule='<<app>>.example/*=<<app>>:5678' --rule='<<app>>.example<<path>>=<<other>>:80'
  - sleep 6
mayChange: [Ingress <<namespace>>/<<app>>]
durationSeconds: 5
checks:
  - id: class
    conditions: [{ object: ingress/<<app>>, field: status.loadBalancer.ingress.*.ip, equals: 203.0.113.10 }]
  - id: site
    points: 2
    conditions: [{ command: <<curl>>/about, matches: ^<<app>>$ }]
  - id: path
    points: 2
    conditions: [{ each: [<<path>>, <<path>>/7], command: <<curl>><id>, matches: ^<<other>>$ }]
solution: |
  kubectl get ingressclasses
  <<k>> describe ingress <<app>>
  <<k>> get services
  <<k>> patch ingress <<app>> --type=json -p '
  - { op: replace, path: /spec/ingressClassName, value: workbook }
  - { op: replace, path: /spec/rules/0/http/paths/0/backend/service/port/number, value: <<port>> }
  - { op: replace, path: /spec/rules/0/http/paths/1/backend/service/name, value: <<other>>-v2 }
  - { op: replace, path: /spec/rules/0/http/paths/1/pathType, value: Prefix }'
right:
  created-again:
    script: |
      <<k>> delete ingress <<app>>
      <<k>> create ingress <<app>> --class=workbook --rule='<<app>>.example/*=<<app>>:<<port>>' --rule='<<app>>.example<<path>>*=<<other>>-v2:80'
wrong:
  still-exact: { replace: { "value: Prefix": "value: Exact" }, fails: path }
  port-of-the-pod: { replace: { "value: <<port>>": "value: 5678" }, fails: site }
