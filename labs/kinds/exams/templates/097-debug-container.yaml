covers: { cka: troubleshooting/networking, ckad: observability/debugging }
chapter: debugging
variables:
  k: kubectl -n <<namespace>>
  port: { from: 7100, to: 9900, step: 7 }
  name: [inspector, toolbox, probe]
  image: registry.workbook.example/public/<<app>>:2.0
setUp:
  - docker login registry.workbook.example -u learner -p secret
  - printf 'FROM hashicorp/http-echo:1.0\nCMD ["-listen=:<<port>>", "-text=<<app>>"]\n' | docker build -q --push -t <<image>> -
  - docker rmi <<image>> && docker logout registry.workbook.example
  - <<k>> run <<app>> --image=<<image>> --port=8080 --expose
  - sleep 6
mayChange: [Service <<namespace>>/<<app>>]
mustSurvive: [Pod <<namespace>>/<<app>>]
durationSeconds: 3
checks:
  - id: container
    points: 2
    conditions:
      - object: pod/<<app>>
        phrase: ephemeral
        cel: object.spec.?ephemeralContainers.orValue([]).exists(c, c.name == "<<name>>" && c.image.contains("busybox:1.37"))
  - id: port
    conditions: [{ command: cat /opt/answers/port.txt, matches: ^<<port>>$ }]
  - id: service
    points: 2
    conditions:
      - command: ssh worker-1 curl -sS -m 2 $(<<k>> get service <<app>> -o jsonpath='{.spec.clusterIP}'):8080
        matches: ^<<app>>$
solution: |
  <<k>> debug <<app>> -it -c <<name>> --image=busybox:1.37 -- netstat -ltn
  echo <<port>> > /opt/answers/port.txt
  <<k>> patch service <<app>> -p '{"spec":{"ports":[{"port":8080,"targetPort":<<port>>}]}}'
right:
  process-list: { replace: { -- netstat -ltn: --target=<<app>> -- ps } }
wrong:
  in-a-copy: { replace: { " -it ": " --copy-to=copy " }, fails: container }
  declared-port: { replace: { echo <<port>>: echo 8080 }, fails: port }
