version: 1
since: 3
shape: leader
area: workloads
chapter: disaster-recovery
symptom: some-unreadable
touches: [replicas, dns]
variables:
  promoted: [<<replicas>>-0, <<replicas>>-1]
  inPromoted: kubectl -n <<ns>> exec <<promoted>> --
change:
  - kubectl -n <<ns>> label pod <<promoted>> role=leader --overwrite
  - <<inPromoted>> redis-cli replicaof no one
diagnosis:
  - { run: kubectl -n <<ns>> get pods -l store=<<store>> -L role, shows: "^<<promoted>> .* leader" }
  - { run: <<inPromoted>> redis-cli <<replication>>, shows: "^role:master" }
  - { run: <<leader>> keys 'order:*' | tail -4; echo; <<inPromoted>> redis-cli keys 'order:*' | tail -4, shows: order }
solution:
  - &relabel kubectl -n <<ns>> label pod <<promoted>> role=replica --overwrite; sleep 5
  - &copy <<inPromoted>> <<copyOrders>>
  - &demote <<inPromoted>> redis-cli replicaof <<db>> 6379
right:
  replace-the-pod: [*relabel, *copy, kubectl -n <<ns>> delete pod <<promoted>>]
wrong:
  demote-at-once:
    commands: [*relabel, *demote]
    fails: data
    when: { command: <<inPromoted>> redis-cli role, matches: ^slave }
  only-the-label:
    commands: [*relabel]
    fails: restored
    when:
      command: kubectl -n <<ns>> get pod <<promoted>> --show-labels; <<inPromoted>> redis-cli role
      matches: "role=replica.*\\nmaster"
