version: 1
since: 3
shape: leader
area: workloads
chapter: disaster-recovery
symptom: unreadable
touches: [replicas, dns]
change:
  - kubectl -n <<ns>> delete pvc data-<<db>>-0 --wait=false
  - <<firstReplica>> replicaof no one && <<secondReplica>> replicaof no one
  - kubectl -n <<ns>> scale statefulset/<<db>> --replicas=0
  - kubectl -n <<ns>> wait pvc/data-<<db>>-0 --for=delete
  - kubectl -n <<ns>> scale statefulset/<<db>> --replicas=1
waitSeconds: 30
diagnosis:
  - { run: <<leader>> <<replication>>, shows: "^connected_slaves:0" }
  - { run: <<firstReplica>> role, shows: ^master }
  - {
      run: <<leader>> keys 'order:order-*' | head -3; echo; <<firstReplica>> keys 'order:order-*' | head -3,
      shows: order-1$,
    }
solution:
  - &copy kubectl -n <<ns>> exec <<replicas>>-0 -- <<copyOrders>>
  - &follow <<firstReplica>> replicaof <<db>> 6379; <<secondReplica>> replicaof <<db>> 6379
right:
  restart: [*copy, <<restartReplicas>>]
wrong:
  follow-at-once:
    commands: [*follow]
    fails: data
    when: { command: <<firstReplica>> role, matches: ^slave }
