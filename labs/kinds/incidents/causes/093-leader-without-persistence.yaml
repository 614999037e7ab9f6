version: 1
since: 3
shape: leader
area: storage
chapter: stateful
symptom: fragile
touches: [db]
isDormant: true
change:
  - >-
    kubectl -n <<ns>> patch statefulset <<db>> --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/args",
    "value":["--requirepass","$(REDISCLI_AUTH)","--appendonly","no","--save",""]}]'
  - <<awaitLeader>>
diagnosis:
  - { run: <<leader>> <<replication>>, shows: ^connected_slaves }
  - { run: <<leader>> config get appendonly; <<leader>> config get save, shows: ^no$ }
solution:
  - &live <<leader>> config set appendonly yes
  - &undo >-
    kubectl -n <<ns>> patch statefulset <<db>> --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/args",
    "value":["--requirepass","$(REDISCLI_AUTH)","--appendonly","yes"]}]'
wrong:
  restart-at-once:
    commands: [*undo]
    fails: data
    when: { command: "sleep 30; <<leader>> exists order:order-1", matches: ^0 }
  only-the-running-server:
    commands: [*live]
    fails: lasting
    when:
      command: kubectl -n <<ns>> get statefulset <<db>> -o jsonpath='{..args}'; <<leader>> config get appendonly
      matches: '"no".*\nyes'
