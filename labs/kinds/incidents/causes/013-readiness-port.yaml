version: 1
area: workloads
chapter: stateful
symptom: errors
touches: [db]
variables:
  probePort: [5433, 6432, 3306]
change:
  - >-
    kubectl -n <<ns>> patch statefulset <<db>> -p '{"spec":{"template":{"spec":{"containers":[{"name":"postgres",
    "readinessProbe":{"tcpSocket":{"port":<<probePort>>},"periodSeconds":5}}]}}}}'
diagnosis:
  - { run: kubectl -n <<ns>> get pods, shows: ^<<db>>-.* 0/1 }
  - { run: kubectl -n <<ns>> events --for pod/<<db>>-0 --types=Warning, shows: ":<<probePort>>" }
  - { run: kubectl -n <<ns>> describe pod <<db>>-0 | grep -E ' Port:|Readiness:', shows: 5432|<<probePort>> }
solution:
  - kubectl -n <<ns>> rollout undo statefulset/<<db>>
  - kubectl -n <<ns>> delete pod <<db>>-0
right:
  ask-the-server:
    - >-
      kubectl -n <<ns>> patch statefulset <<db>> -p '{"spec":{"template":{"spec":{"containers":[{"name":"postgres",
      "readinessProbe":{"tcpSocket":null,"exec":{"command":["pg_isready"]}}}]}}}}'
    - kubectl -n <<ns>> delete pod <<db>>-0
wrong:
  publish-not-ready:
    commands:
      - kubectl -n <<ns>> patch service <<db>> -p '{"spec":{"publishNotReadyAddresses":true}}'
    fails: restored
    when: { object: service/<<db>>, cel: has(object.spec.publishNotReadyAddresses) }
  template-only:
    commands: [kubectl -n <<ns>> rollout undo statefulset/<<db>>]
    fails: restored
    when:
      holds: >-
        commands.exists(c, c.stdout.matches("statefulset.apps/.* (rolled back|patched|edited|configured|replaced)"))
        && !commands.exists(c, c.stdout.matches("<<db>>(-0)?. deleted"))
