schema: workbook.lab/v2
seed: 3
answer: commands
level:
  series: etcd
  number: 6
  section: members-and-quorum
  draws: cluster
  clicks:
    Site:
      - { when: isUp == false, command: "for m in <<hosts>>; do ssh $m systemctl start etcd; done" }
      - { command: "for m in <<hosts>>; do ssh $m systemctl kill -s KILL etcd; done" }
    Move:
      - when: spare > 0 && name != 'etcd-6'
        command: >-
          etcdctl member add etcd-<<spare>> --peer-urls=https://192.168.64.20<<spare>>:2380 &&
          ssh etcd-<<spare>> systemctl start etcd && etcdctl member remove <<id>>
    Client: [{ command: etcdctl put teapots <<nextValue>> }]
cluster:
  nodes: []
  controllers: [service-account]
  bootstrap: minimal
  etcd:
    { members: 5, spares: [etcd-6, etcd-7], machines: true, lagMillis: 150, heartbeatMillis: 400, electionMillis: 2000 }
  sites:
    - { name: east, hosts: [etcd-1, etcd-2, etcd-3] }
    - { name: west, hosts: [etcd-4, etcd-5] }
    - { name: north, hosts: [etcd-6, etcd-7] }
setUp:
  - ssh etcd-6 systemctl stop etcd
  - ssh etcd-7 systemctl stop etcd
  - etcdctl put teapots 5
  - sleep 1

picture: { view: raft, key: teapots, goals: [blackout, write] }

checks:
  - { id: sites, code: true }
  - { id: blackout, code: true }
