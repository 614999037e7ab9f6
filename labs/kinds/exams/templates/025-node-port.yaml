covers: { cka: networking/services, ckad: networking/services }
chapter: services
variables:
  nodePort: { from: 30100, to: 32700, step: 10 }
  port: [81, 8000, 8443, 9080]
  name: [web, http, public]
  k: kubectl -n <<namespace>>
setUp:
  - <<k>> create deployment <<app>> --image=hashicorp/http-echo:1.0 -- /http-echo -listen=:5678 -text=<<app>>
  - sleep 3
durationSeconds: 15
checks:
  - id: named
    conditions:
      - object: deployment/<<app>>
        phrase: port
        cel: object.spec.template.spec.containers[0].?ports.orValue([]).exists(p, p.containerPort == 5678 && p.?name.orValue("") == "<<name>>")
  - id: service
    points: 2
    conditions:
      - { object: service/<<app>>-public, field: spec.ports.*.targetPort, equals: <<name>> }
      - command: ssh worker-1 curl -sS -m 2 $(<<k>> get service <<app>>-public -o jsonpath='{.spec.clusterIP}'):<<port>>
        matches: ^<<app>>$
  - id: outside
    points: 2
    conditions:
      - { object: service/<<app>>-public, field: spec.type, equals: NodePort }
      - { command: "curl -sS -m 2 worker-1:<<nodePort>>", matches: ^<<app>>$ }
solution: |
  <<k>> patch deployment <<app>> -p '{"spec":{"template":{"spec":{"containers":[{"name":"http-echo","ports":[{"name":"<<name>>","containerPort":5678}]}]}}}}'
  <<k>> expose deployment <<app>> --name=<<app>>-public --type=NodePort --port=<<port>> --target-port=<<name>>
  <<k>> patch service <<app>>-public -p '{"spec":{"ports":[{"port":<<port>>,"nodePort":<<nodePort>>}]}}'
right:
  with-a-manifest:
    append: <<k>> get service <<app>>-public -o yaml | <<k>> replace --force -f -
wrong:
  port-by-number: { replace: { --target-port=<<name>>: --target-port=5678 }, fails: service }
  other-node-port: { replace: { ":<<nodePort>>": ":30001" }, fails: outside }
