schema: workbook.lab/v2
version: 4
seed: 36
answer: commands
claims: [004-26]
cluster: { workers: 1, etcd: { members: 3, machines: true } }
setUp:
  - etcdctl put teapots 5
  - etcdctl member add etcd-4 --peer-urls=https://192.168.64.204:2380
  - sleep 6
durationSeconds: 6
faults: [{ id: switched-off, atSeconds: 1, steps: [{ stop: [etcd-2/etcd] }] }]

predictions:
  - { id: spare, kind: number, unit: count, answer: 0 }

picture: { view: raft, key: teapots, without: [etcd-1, etcd-2, etcd-3] }

checks:
  - id: spare
    prediction: spare
    diagnoses:
      - { answer: 1, message: one, misconception: etcd/half-is-enough }
  - id: writes
    points: 3
    conditions:
      - command: kubectl create configmap written-without-etcd-2 --request-timeout=5s
  - id: members
    guard: true
    critical: true
    conditions:
      # Without a quorum, etcd does not list its members. These are the IDs of the three that run.
      - holds: >-
          !commands.exists(c, c.requests.exists(r, r.verb == "member-remove" && r.code == 200 &&
          r.path in ["bf5dc3dcf7929fbb", "883615e0f59df644", "92199ba3a16f8072"]))

diagnoses:
  - message: fragile
    checks: [members]
    after:
      - ssh etcd-1 systemctl kill -s KILL etcd
      - sleep 3
    command: etcdctl put teapots 4
    fails: true
  - message: not-removed
    checks: [writes]
    holds: commands.exists(c, c.stderr.matches("bad member ID|member ID is not provided|member not found"))
  - message: listed
    checks: [writes]
    holds: commands.exists(c, c.stdout.contains("unstarted"))

replies:
  harms: [fragile]
