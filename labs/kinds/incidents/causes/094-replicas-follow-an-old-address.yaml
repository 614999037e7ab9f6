version: 1
since: 3
shape: leader
area: configuration
chapter: stateful
symptom: unreadable
touches: [db, replicas]
variables:
  leaderIp: $(kubectl -n <<ns>> get pod <<db>>-0 -o jsonpath='{.status.podIP}')
change:
  - &pin >-
    kubectl -n <<ns>> patch statefulset <<replicas>> --type=json
    -p '[{"op":"replace","path":"/spec/template/spec/containers/0/args/1","value":"'<<leaderIp>>'"}]'
  - <<awaitReplicas>>
exposedBy:
  - kubectl -n <<ns>> rollout restart statefulset/<<db>>
diagnosis:
  - { run: <<firstReplica>> <<replication>>, shows: "^master_host|^master_link_status:down" }
  - { run: kubectl -n <<ns>> get pods -l store=<<store>> -o wide, shows: "^<<db>>-0 " }
solution:
  - >-
    kubectl -n <<ns>> patch statefulset <<replicas>> --type=json
    -p '[{"op":"replace","path":"/spec/template/spec/containers/0/args/1","value":"<<db>>"}]'
right:
  undo: [kubectl -n <<ns>> rollout undo statefulset/<<replicas>>]
wrong:
  the-new-address:
    commands: [*pin]
    fails: lasting
    when:
      command: kubectl -n <<ns>> get statefulset <<replicas>> -o jsonpath='{..args}' | grep -cF "\"<<leaderIp>>\""
      matches: ^1
  only-the-running-servers:
    commands: [<<firstReplica>> replicaof <<db>> 6379; <<secondReplica>> replicaof <<db>> 6379]
    fails: lasting
    when:
      command: kubectl -n <<ns>> get statefulset <<replicas>> -o jsonpath='{..args}'; <<firstReplica>> config get replicaof
      matches: '"--replicaof","\d.*\n<<db>>'
