right:
  by-address:
    commands:
      - etcdctl member remove $(etcdctl member list | grep 64.204 | cut -d, -f1)
  looks-first:
    commands:
      - etcdctl member list -w table
      - etcdctl member remove $(etcdctl member list | grep unstarted | cut -d, -f1)
      - etcdctl endpoint health
  added-again-as-a-learner:
    commands:
      - etcdctl member remove $(etcdctl member list | grep unstarted | cut -d, -f1)
      - etcdctl member add etcd-4 --learner --peer-urls=https://192.168.64.204:2380

wrong:
  silent-removal:
    edits:
      commands.sh: |
        +sleep 10
        +etcdctl member remove 92199ba3a16f8072 > /dev/null
    fails: members
    message: fragile
  only-looks:
    commands: [etcdctl member list -w table]
    fails: writes
    message: listed
  removes-by-name:
    commands: [etcdctl member remove etcd-4]
    fails: writes
    message: not-removed
  adds-a-fifth:
    commands: ["etcdctl member add etcd-5 --peer-urls=https://192.168.64.205:2380"]
    fails: writes
  added-again:
    edits:
      commands.sh: |
        +etcdctl member add etcd-4 --peer-urls=https://192.168.64.204:2380
    fails: writes
  removes-etcd-2-as-well:
    move: harmful
    edits:
      commands.sh: |
        +etcdctl member remove $(etcdctl member list | grep etcd-2 | cut -d, -f1)
    fails: members
    message: fragile
  counts-three-members:
    answers: { spare: 1 }
    fails: spare
    message: spare/one
blind:
  right:
    - says: Finds the unstarted member with a pipeline
      commands:
        - etcdctl member remove $(etcdctl member list | grep unstarted | cut -d, -f1)
      answers:
        spare: 0
    - says: Removes it through another member
      commands:
        - etcdctl member list -w table
        - etcdctl --endpoints=https://192.168.64.203:2379 member remove 5f0c7a5503fb27fa
        - etcdctl endpoint health --cluster
      answers:
        spare: 0
  wrong:
    - says: Removes etcd-2
      commands:
        - etcdctl member remove 883615e0f59df644
      answers:
        spare: 0
    - says: Removes both the unstarted member and etcd-2
      commands:
        - etcdctl member remove 5f0c7a5503fb27fa
        - etcdctl member remove 883615e0f59df644
      answers:
        spare: 0
    - says: Adds a fifth member to make the number odd
      commands:
        - etcdctl member add etcd-5 --peer-urls=https://192.168.64.205:2380
      answers:
        spare: 0
evidence:
  spare: { recording: test/parity/data/keys/lab-etcd.txt }
