schema: workbook.lab/v2
seed: 321
answer: predictions
claims: [000-52, 003-74, 003-106, 003-107, 003-108, 003-202]
simulatedOnly: answers
cluster: { workers: 1 }
reducedCluster: true
files: [services.yaml, endpoints.yaml]
setUp:
  - kubectl apply -f services.yaml -f endpoints.yaml
  - kubectl run client --image=curlimages/curl:8.16.0 --command -- sleep 100000
  - kubectl wait --for=condition=Ready pod/client --timeout=30s

predictions:
  - id: addresses
    kind: table
    rows: [web, mail, db, db-1, db-2, lazy]
    columns:
      - { id: cluster-ip, kind: mark }
      - { id: first, kind: mark }
      - { id: second, kind: mark }
      - { id: third, kind: mark }
      - { id: nothing, kind: mark }
  - id: ports
    kind: table
    rows: [web, mail, db]
    columns:
      - { id: records, kind: number, unit: count }
      - { id: port, kind: number, unit: number }
    given: { mail: { port: – } }
  - { id: alias, kind: text }
  - { id: reverse, kind: text }
  - { id: ipv6, kind: choice, options: [no-name, no-record, same] }

runs:
  - each: { web: web, mail: mail, db: db, db-1: db-1.db, db-2: db-2.db, lazy: lazy }
    steps:
      - kubectl exec client -- dig <<value>>.shop.svc.cluster.local A | grep -e status -e IN
      - observe: addresses/<<id>>
        cel: >-
          !stdout.matches("[\\d.]{7,}$") ? ["nothing"] : stdout.findAll("(?m)[\\d.]{7,}$").map(address,
            address in owners ? "cluster-ip" : {"10.244.9.1": "first", "10.244.9.2": "second", "10.244.9.3": "third"}[address])
  - each: { web: _http._tcp, mail: _smtp._tcp, db: _sql._tcp }
    steps:
      - kubectl exec client -- dig +short <<value>>.<<id>>.shop.svc.cluster.local SRV
      - observe: ports/<<id>>
        cel: '{"records": size(stdout.findAll(".+")), "port": stdout == "" ? 0 : int(stdout.split(" ")[2])}'
  - steps:
      - kubectl exec client -- dig +short docs.shop.svc.cluster.local CNAME
      - observe: alias
        cel: stdout.find("\\S*\\w")
      - kubectl exec client -- dig +short -x 10.96.20.1
      - observe: reverse
        cel: stdout.find("\\S*\\w")
      - kubectl exec client -- dig web.shop.svc.cluster.local AAAA
      - observe: ipv6
        cel: >-
          stdout.contains("NXDOMAIN") ? "no-name" : stdout.contains("ANSWER: 0") ? "no-record" : "same"

checks:
  - id: addresses
    points: 4
    prediction: addresses
    diagnoses:
      - { cell: db/cluster-ip, answer: yes, message: virtual, misconception: dns/headless-has-an-address }
      - { cell: lazy/cluster-ip, answer: yes, message: virtual, misconception: dns/headless-has-an-address }
      - { cell: web/first, answer: yes, message: pods, misconception: dns/names-are-pods }
      - { cell: mail/nothing, answer: yes, message: empty, misconception: dns/names-are-pods }
      - { cell: "*/third", answer: yes, message: unready, misconception: dns/unready-has-a-name }
  - id: ports
    points: 2
    prediction: ports
    diagnoses:
      - { cell: mail/records, answer: "1", message: unnamed, misconception: dns/every-port-has-a-record }
      - { cell: web/port, answer: "8080", message: target, misconception: dns/names-are-pods }
  - { id: alias, prediction: alias, accepted: [pages.example.com.] }
  - { id: reverse, prediction: reverse, accepted: [web.shop.svc.cluster.local.] }
  - id: ipv6
    prediction: ipv6
    diagnoses:
      - { answer: no-name, misconception: dns/no-record-is-no-name }
      - { answer: same, misconception: dns/no-record-is-no-name }
