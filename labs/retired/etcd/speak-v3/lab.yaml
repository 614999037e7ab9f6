schema: workbook.lab/v2
version: 3
seed: 35
answer: commands
picture: none
claims: [000-21, 000-22, 004-16, 004-19, 004-22, 004-23, 004-25]
cluster: { workers: 1 }
setUp:
  - kubectl create service clusterip web --tcp=80:8080 --clusterip=10.96.12.34
  - kubectl label service web tier=front
  - kubectl create configmap other --from-literal=a=b
  - kubectl label service web team=shop

foundInCluster: [key, version]
predictions:
  - { id: key, kind: text }
  - { id: api-two, kind: choice, options: [lists, empty, refused] }
  - { id: version, kind: number, unit: count }

runs:
  - steps:
      - etcdctl get /registry/services/specs --prefix
      # etcdctl prints each key on the line before its value.
      - observe: key
        cel: stdout.find(r'/registry/\S+\n.*"clusterIP":"10.96.12.34"').split("\n")[0]
      - etcdctl get /registry/services/specs/default/web -w fields | grep -w Version
      - observe: version
        cel: int(stdout.find(r"\d+"))
      - ETCDCTL_API=2 etcdctl ls /
      - { observe: api-two, cel: '(stdout + stderr).contains("unknown command") ? "refused" : "lists"' }

checks:
  - id: key
    points: 2
    prediction: key
    diagnoses:
      - { answer: /registry/services/default/web, message: no-specs, misconception: etcd/keys-like-urls }
      - { answer: /api/v1/namespaces/default/services/web, message: url, misconception: etcd/keys-like-urls }
      - answer: /registry/services/endpoints/default/web
        message: endpoints
        misconception: etcd/discovery
  - id: seen-value
    points: 2
    conditions:
      # `kubectl get --raw` prints the same JSON, but through the API server. A filter such as jq may print the address alone.
      - holds: >-
          commands.exists(c, c.requests.exists(r, r.server == "etcd")) &&
          commands.exists(c, size(c.requests) > 0 && c.requests.all(r, r.server == "etcd") &&
          c.stdout.matches(r'(?m)(clusterIP"?: *|^)"?10.96.12.34"?,?$') ||
          (size(c.requests) == 0 || c.requests.exists(r, r.server == "etcd")) &&
          (c.stdout + c.stderr).matches(r'clusterIP\\?":\\?"10.96.12.34'))
        observed: size(commands)
  - id: tried-v2
    conditions:
      # The error is the same without the variable.
      - holds: >-
          commands.exists(c, (c.stdout + c.stderr).contains('unknown command "ls" for "etcdctl"')) &&
          events.exists(e, e.reason == "EtcdV2Requested")
  - id: api-two
    prediction: api-two
    diagnoses:
      - { answer: lists, misconception: etcd/v2-default }
      - { answer: empty, misconception: etcd/v2-still-there }
  - id: version
    points: 2
    prediction: version
    diagnoses:
      - { answer: 1, message: one, misconception: etcd/version-per-object }
      - { answer: 4, message: every-write, misconception: etcd/version-per-object }
  - id: left-alone
    guard: true
    conditions:
      - { object: service/web, field: spec.clusterIP, equals: 10.96.12.34 }
      # A write to etcd bypasses every check of the API server.
      - message: left-alone/written
        holds: >-
          !commands.exists(c, c.requests.exists(r, r.code == 200 && r.verb in ["write", "compact"]))

diagnoses:
  - checks: [seen-value]
    message: seen-value/base64
    holds: commands.exists(c, c.stdout.matches('"value":"[A-Za-z0-9+/]{40}'))
