schema: workbook.lab/v2
version: 3
seed: 3
answer: commands
level:
  series: etcd
  draws: cluster
  number: 4
  section: lost-updates
  example: |-
    # <<callers>>
    etcdctl --endpoints=MEMBER:2379 get KEY
    etcdctl --endpoints=MEMBER:2379 put KEY VALUE
  clicks:
    Read: [{ command: "etcdctl --endpoints=<<name>>:2379 get teapots" }]
    Client: [{ command: "etcdctl --endpoints=<<name>>:2379 put teapots ", waits: true }]
cluster:
  nodes: []
  controllers: [service-account]
  bootstrap: minimal
  etcd: { members: 3, machines: true, lagMillis: 150, heartbeatMillis: 400, electionMillis: 2000 }
setUp:
  - etcdctl put teapots 5
  - sleep 1

picture: { view: raft, key: teapots, sellers: [Ann, Bob], goals: [lost-update] }

checks:
  - { id: twice, code: true }
