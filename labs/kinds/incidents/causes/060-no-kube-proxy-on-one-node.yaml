version: 1
since: 2
area: nodes
chapter: kube-proxy
symptom: intermittent
touches: [nodes, api, web, db, cache, entry, dns]
change:
  - kubectl label nodes control-plane <<node.db>> example.com/managed=true
  - >-
    kubectl -n kube-system patch daemonset kube-proxy
    -p '{"spec":{"template":{"spec":{"nodeSelector":{"example.com/managed":"true"}}}}}'
  - kubectl -n kube-system rollout status daemonset/kube-proxy --timeout=90s
exposedBy:
  - kubectl -n <<ns>> delete pod <<db>>-0
diagnosis:
  - run: for i in $(seq 20); do <<request>> -f > /dev/null || break; done; kubectl -n <<ns>> logs -l app=<<api>> --prefix --tail=2 --ignore-errors
    shows: "database: connect"
  - { run: kubectl -n <<ns>> get pods -l app=<<api>> -o wide, shows: <<node.other>> }
  - { run: kubectl -n kube-system get daemonset kube-proxy, shows: example.com/managed }
solution:
  - >-
    kubectl -n kube-system patch daemonset kube-proxy
    -p '{"spec":{"template":{"spec":{"nodeSelector":{"example.com/managed":null}}}}}'
right:
  label-the-node: [kubectl label node <<node.other>> example.com/managed=true]
completedWhen: { object: node/<<node.other>>, cel: '"example.com/managed" in object.metadata.labels' }
wrong:
  restart:
    commands: [kubectl -n <<ns>> rollout restart deployment/<<api>>]
    fails: restored
    when:
      holds: >-
        commands.exists(c, c.stdout.contains("<<api>> restarted"))
        && !commands.exists(c, c.stdout.matches("/kube-proxy (patched|edited|configured|replaced|rolled back)|node/.* labeled"))
