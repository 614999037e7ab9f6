version: 1
since: 2
area: services
chapter: ingress-l7
symptom: one-path
needs: [ingress]
touches: [entry]
isUnnoticed: true
variables:
  old: [<<secondTable>>-legacy, <<secondTable>>-v1]
change:
  - kubectl -n <<ns>> create service clusterip <<old>> --tcp=80:8080
  - kubectl -n <<ns>> create ingress <<old>> --class=workbook --rule='<<host>><<secondPath>>*=<<old>>:80'
diagnosis:
  - { run: <<secondRequest>> -i, shows: "503" }
  - { run: kubectl -n <<ns>> describe ingress | grep /, shows: <<old>> }
  - { run: kubectl -n <<ns>> get endpointslices, shows: ^<<old>> }
solution:
  - kubectl -n <<ns>> delete ingress <<old>>
right:
  to-the-front-end:
    - >-
      kubectl -n <<ns>> patch ingress <<old>> --type=json
      -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/name","value":"<<web>>"}]'
wrong:
  straight-to-the-api:
    commands:
      - >-
        kubectl -n <<ns>> patch ingress <<old>> --type=json
        -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service","value":{"name":"<<api>>","port":{"name":"http"}}}]'
    fails: restored
    when:
      {
        objects: ingresses,
        cel: 'objects.exists(i, i.spec.?rules.orValue([]).exists(r, r.http.paths.exists(p, p.backend.service.name == "<<api>>")))',
      }
