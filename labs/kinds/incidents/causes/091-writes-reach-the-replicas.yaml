version: 1
since: 3
shape: leader
area: services
chapter: stateful
symptom: rejected
touches: [replicas]
change:
  - kubectl -n <<ns>> patch service <<db>> --type=json -p '[{"op":"remove","path":"/spec/selector/role"}]'
diagnosis:
  - { run: <<apiLogs>> | grep ERROR, shows: READONLY }
  - run: kubectl -n <<ns>> describe endpointslices -l kubernetes.io/service-name=<<db>> | grep TargetRef
    shows: <<replicas>>
  - { run: kubectl -n <<ns>> get services <<db>> <<replicas>> -o wide, shows: "^<<db>> " }
solution:
  - kubectl -n <<ns>> set selector service <<db>> store=<<store>>,role=leader
right:
  one-pod:
    - kubectl -n <<ns>> set selector service <<db>> statefulset.kubernetes.io/pod-name=<<db>>-0
wrong:
  writable-replicas:
    commands:
      - <<firstReplica>> config set replica-read-only no; <<secondReplica>> config set replica-read-only no
    fails: restored
    when: { command: <<firstReplica>> config get replica-read-only, matches: "\\nno" }
