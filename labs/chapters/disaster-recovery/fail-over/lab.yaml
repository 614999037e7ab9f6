schema: workbook.lab/v2
version: 3
seed: 44
answer: commands
claims: [000-19, 000-20]
cluster:
  nodes: [{ name: b-1, images: all }]
  addOns: [external-dns]
  loadBalancers: [203.0.113.10]
  outside:
    - { name: public-dns, ip: 198.51.100.53, ports: [53], records: { guestbook.example: 198.51.100.7 } }
  internet: { addresses: { b-1: 203.0.113.21 }, visitor: 198.51.100.20 }
files: [backup.yaml, standby.yaml]
setUp:
  - kubectl run city-a --image=redis:8.2 --port=6379 --expose
  - kubectl apply -f standby.yaml
  - sleep 4
  - kubectl exec city-a -- redis-cli set guestbook ada,ben
  - kubectl exec db -- redis-cli get guestbook
  - kubectl delete pod,service city-a
mayChange: [Pod default/db, Service default/*]
durationSeconds: 10

picture:
  view: apps
  apps:
    - name: guestbook
      parts:
        - kind: page
          name: guestbook.example
          command: curl -s -m 2 'http://guestbook.example/guestbook.php?cmd=get' | jq -r .data
          matches: ^ada,ben
    - name: db
      parts:
        - { kind: database, name: role, command: kubectl exec db -- redis-cli role | head -1, wanted: master }

checks:
  - id: restored
    conditions:
      - objects: pods
        cel: >-
          objects.exists(p, p.status.?containerStatuses.orValue([]).exists(c, c.ready && c.image.contains("/gb-frontend")))
        phrase: not-ready
      - message: restored/service
        holds: >-
          cluster.pods.filter(p, p.spec.containers.exists(c, c.image.contains("/gb-frontend"))).exists(p,
          cluster.endpointslices.exists(s, type(s.?endpoints.orValue(null)) == list
          && s.endpoints.exists(e, p.status.?podIP.orValue("") in e.addresses)))
        phrase: no-service
  - id: promoted
    conditions:
      - { command: kubectl exec db -- redis-cli set drill done, matches: ^OK$ }
      - { command: kubectl exec service/redis-leader -- redis-cli set drill done, matches: ^OK$ }
      - { message: promoted/role, command: kubectl exec db -- redis-cli role | head -1, matches: ^master$ }
      - message: promoted/only
        command: for pod in $(kubectl get pods -o name); do kubectl exec $pod -- redis-cli set drill done 2>&1; done | grep -c ^OK
        matches: ^1$
  - id: switched
    points: 2
    conditions:
      - { command: "curl -sS -m 2 'http://guestbook.example/guestbook.php?cmd=get'", matches: '^\{"data"' }
  - id: kept
    guard: true
    critical: true
    conditions:
      - { command: kubectl exec service/redis-leader -- redis-cli get guestbook, matches: "^ada,ben" }
prerequisites: { switched: [restored] }

replies:
  harms: [promoted/only]
