covers: { cka: networking/ingress, ckad: networking/ingress, cks: setup/ingress }
chapter: ingress-l7
variables:
  k: kubectl -n <<namespace>>
  site: <<app>>.<<elsewhere>>.example
  secret: [site-tls, web-certificate, public-tls]
cluster: { addOns: [ingress-controller], loadBalancers: [203.0.113.10] }
setUp:
  - mkdir -p /opt/tls && openssl req -x509 -newkey rsa:1024 -nodes -subj /CN=<<site>> -addext subjectAltName=DNS:<<site>> -keyout /opt/tls/site.key -out /opt/tls/site.crt
  - <<k>> run <<app>> --image=hashicorp/http-echo:1.0 --port=5678 --expose -- -text=<<app>>
  - <<k>> create ingress <<app>> --class=workbook --rule='<<app>>.example/*=<<app>>:5678'
  - sleep 6
durationSeconds: 3
checks:
  - id: secret
    conditions:
      - { object: secret/<<secret>>, field: type, equals: kubernetes.io/tls }
      - command: <<k>> get secret <<secret>> -o jsonpath='{.data.tls\.crt}' | base64 -d | openssl x509 -noout -subject
        contains: <<site>>
  - id: host
    points: 2
    conditions:
      - {
          command: "curl -sk -m 2 --resolve <<site>>:443:203.0.113.10 https://<<site>>/cart || curl -s -m 2 -H 'Host: <<site>>' 203.0.113.10/cart",
          matches: ^<<app>>$,
        }
  - id: secured
    points: 2
    conditions:
      - { object: ingress/<<app>>, field: spec.tls.*.secretName, equals: <<secret>> }
      - command: curl -sS -m 2 --cacert /opt/tls/site.crt --resolve <<site>>:443:203.0.113.10 https://<<site>>/
        matches: ^<<app>>$
  - id: old
    guard: true
    conditions: [{ command: "curl -s -m 2 -H 'Host: <<app>>.example' 203.0.113.10/cart", matches: ^<<app>>$ }]
solution: |
  <<k>> create secret tls <<secret>> --cert=/opt/tls/site.crt --key=/opt/tls/site.key
  <<k>> create ingress <<app>> --class=workbook --rule='<<app>>.example/*=<<app>>:5678' --rule='<<site>>/*=<<app>>:5678,tls=<<secret>>' --dry-run=client -o yaml | <<k>> replace -f -
  sleep 2
  curl -s --cacert /opt/tls/site.crt --resolve <<site>>:443:203.0.113.10 https://<<site>>/
right:
  created-again: { replace: { replace -f: replace --force -f } }
wrong:
  secret-elsewhere: { replace: { <<k>> create secret: kubectl create secret }, fails: secured }
  old-host-dropped: { replace: { " --rule='<<app>>.example/*=<<app>>:5678'": "" }, fails: old }
