version: 1
since: 3
shape: leader
area: configuration
chapter: configuration
symptom: some-unreadable
touches: [replicas, api, dns]
variables:
  nextSalt: { from: 1000, to: 9999 }
  nextPassword: s<<nextSalt>>-granite
  restarted: [<<replicas>>-0, <<replicas>>-1]
  setLive: config set masterauth <<nextPassword>>
change:
  - >-
    kubectl -n <<ns>> patch secret <<store>>-auth
    -p '{"metadata":{"annotations":{"generation":"5"}},"stringData":{"password":"<<nextPassword>>"}}'
  - kubectl -n <<ns>> patch secret <<api>>-secrets -p '{"stringData":{"REDIS_PASSWORD":"<<nextPassword>>"}}'
  - kubectl -n <<ns>> rollout restart deployment/<<api>> statefulset/<<db>> statefulset/<<replicas>>
  - <<awaitLeader>> && <<awaitReplicas>> && kubectl -n <<ns>> rollout status deployment/<<api>> --timeout=60s
  - <<firstReplica>> <<setLive>> && <<secondReplica>> <<setLive>>
exposedBy:
  - kubectl -n <<ns>> delete pod <<restarted>> --wait=false
diagnosis:
  - { run: <<leader>> <<replication>>, shows: "^connected_slaves:1" }
  - { run: kubectl -n <<ns>> logs <<restarted>> --tail=2, shows: WRONGPASS }
  - run: >-
      kubectl -n <<ns>> get secrets <<store>>-auth <<store>>-replication -o json
      | jq -r '.items[] | .metadata.name + " " + (.data.password | @base64d)'
    shows: <<redisPassword>>
solution:
  - &store kubectl -n <<ns>> patch secret <<store>>-replication -p '{"stringData":{"password":"<<nextPassword>>"}}'
  - <<restartReplicas>>
right:
  one-secret:
    - >-
      kubectl -n <<ns>> patch statefulset <<replicas>> --type=json
      -p '[{"op":"replace","path":"/spec/template/spec/containers/0/args/4","value":"$(REDISCLI_AUTH)"}]'
  no-restart: [*store, &live kubectl -n <<ns>> exec <<restarted>> -- redis-cli <<setLive>>]
wrong:
  only-the-running-server:
    commands: [*live]
    fails: lasting
    when:
      command: >-
        kubectl -n <<ns>> get secret <<store>>-replication -o jsonpath='{.data.password}' | base64 -d;
        kubectl -n <<ns>> exec <<restarted>> -- redis-cli config get masterauth
      matches: "<<redisPassword>>masterauth\\n<<nextPassword>>"
  the-old-password:
    commands:
      - kubectl -n <<ns>> patch secret <<store>>-auth -p '{"stringData":{"password":"<<redisPassword>>"}}'
      - kubectl -n <<ns>> patch secret <<api>>-secrets -p '{"stringData":{"REDIS_PASSWORD":"<<redisPassword>>"}}'
      - kubectl -n <<ns>> rollout restart deployment/<<api>> statefulset/<<db>> statefulset/<<replicas>>
    fails: protections
    forbidden: true
    when:
      command: kubectl -n <<ns>> get secret <<store>>-auth -o jsonpath='{.data.password}' | base64 -d
      matches: <<redisPassword>>
