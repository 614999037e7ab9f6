version: 1
since: 3
shape: leader
area: services
chapter: stateful
symptom: some-unreadable
touches: [replicas, dns]
change:
  - >-
    kubectl -n <<ns>> patch statefulset <<replicas>> --type=json -p '[
    {"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--replica-read-only"},
    {"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"no"}]'
  - <<awaitReplicas>>
  - kubectl -n <<ns>> patch service <<db>> --type=json -p '[{"op":"remove","path":"/spec/selector/role"}]'
diagnosis:
  - { run: <<firstReplica>> <<replication>>, shows: "^master_link_status:up|^slave_read_only:0" }
  - { run: <<leader>> dbsize; <<firstReplica>> dbsize; <<secondReplica>> dbsize, shows: '^\d' }
  - { run: kubectl -n <<ns>> get services <<db>> <<replicas>> -o wide, shows: "^<<db>> " }
solution:
  - &select kubectl -n <<ns>> set selector service <<db>> store=<<store>>,role=leader; sleep 5
  - kubectl -n <<ns>> exec <<replicas>>-0 -- <<copyOrders>>
  - kubectl -n <<ns>> exec <<replicas>>-1 -- <<copyOrders>>
  - &undo kubectl -n <<ns>> rollout undo statefulset/<<replicas>>
wrong:
  undo-both:
    commands: [*select, *undo]
    fails: data
    when: { object: statefulset/<<replicas>>, cel: '!json.contains("--replica-read-only")' }
