covers: { cka: networking/ingress, ckad: networking/ingress }
chapter: ingress-l7
variables:
  path: [/status, /version, /metrics]
  port: [8000, 8080, 9000]
  site: <<app>>.example
  k: kubectl -n <<namespace>>
cluster: { addOns: [ingress-controller], loadBalancers: [203.0.113.10] }
setUp:
  - <<k>> run <<app>> --image=hashicorp/http-echo:1.0 -- -text=<<app>>
  - <<k>> run <<other>> --image=hashicorp/http-echo:1.0 -- -text=<<other>>
  - <<k>> expose pod <<app>> --port=80 --target-port=5678
  - <<k>> expose pod <<other>> --port=<<port>> --target-port=5678
  - sleep 10
durationSeconds: 10
checks:
  - id: exact
    points: 2
    conditions:
      - { object: ingress/<<app>> }
      - { command: "curl -s -m 2 -H 'Host: <<site>>' 203.0.113.10<<path>>", matches: ^<<other>>$ }
      - { command: "curl -s -m 2 -H 'Host: <<site>>' 203.0.113.10<<path>>/more", cel: stdout != "<<other>>" }
  - id: rest
    points: 2
    conditions:
      - { each: [/, /cart/7], command: "curl -s -m 2 -H 'Host: <<site>>' 203.0.113.10<id>", matches: ^<<app>>$ }
      - { command: "curl -s -m 2 -H 'Host: unknown.example' 203.0.113.10", cel: stdout != "<<app>>" }
solution: |
  kubectl get ingressclass
  <<k>> get services
  <<k>> create ingress <<app>> --class=workbook --rule='<<site>><<path>>=<<other>>:<<port>>' --rule='<<site>>/*=<<app>>:80'
  curl -s -H 'Host: <<site>>' 203.0.113.10<<path>>
right:
  other-order:
    script: <<k>> create ingress <<app>> --class=workbook --rule='<<site>>/*=<<app>>:80' --rule='<<site>><<path>>=<<other>>:<<port>>'
wrong:
  prefix: { replace: { <<path>>=: <<path>>*= }, fails: exact }
  port-of-the-pod: { replace: { ":<<port>>": ":5678" }, fails: exact }
  only-the-root: { replace: { /*=: /= }, fails: rest }
