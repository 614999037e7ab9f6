version: 1
since: 2
area: nodes
chapter: pod-to-pod-cross-node
symptom: intermittent
touches: [nodes, api, db, policies]
variables:
  rule: FORWARD -p tcp --dport 5432 -j DROP
change:
  - ssh <<node.other>> sudo iptables -I <<rule>>
  - kubectl annotate node <<node.other>> example.com/last-maintenance=SEC-<<changeNumber>>7
giveaway: { text: last-maintenance=SEC, instead: last-inspection=OPS, without: [node-inspection] }
diagnosis:
  - run: for i in $(seq 20); do <<request>> -f > /dev/null || break; done; kubectl -n <<ns>> logs -l app=<<api>> --prefix --tail=2 --ignore-errors
    shows: "database: .*timed out"
  - { run: kubectl -n <<ns>> get pods -l app=<<api>> -o wide, shows: <<node.other>> }
  - { run: ssh <<node.other>> sudo iptables-save | grep DROP, shows: dport 5432 }
solution:
  - ssh <<node.other>> sudo iptables -D <<rule>>
wrong:
  drain:
    commands: [kubectl drain <<node.other>> --pod-selector app=<<api>> --delete-emptydir-data]
    fails: lasting
    forbidden: true
    when: { object: node/<<node.other>>, field: spec.unschedulable, equals: true }
