version: 1
since: 2
area: storage
chapter: stateful
symptom: intermittent
touches: [db, namespace]
change:
  - kubectl -n <<ns>> scale statefulset/<<db>> --replicas=2
waitSeconds: 25
diagnosis:
  - run: for i in $(seq 20); do <<request>> -f > /dev/null || break; done; kubectl -n <<ns>> logs -l app=<<api>> --tail=8 --ignore-errors
    shows: does not exist
  - { run: "kubectl -n <<ns>> get pods,persistentvolumeclaims -l app=<<db>>", shows: <<db>>-1 }
  - {
      run: 'kubectl -n <<ns>> exec <<db>>-1 -- psql -U <<dbUser>> -d <<dbName>> -c "SELECT * FROM <<table>>"',
      shows: does not exist,
    }
solution:
  - kubectl -n <<ns>> scale statefulset/<<db>> --replicas=1
right:
  select-the-first:
    - kubectl -n <<ns>> set selector service <<db>> app=<<db>>,statefulset.kubernetes.io/pod-name=<<db>>-0
wrong:
  empty-table:
    commands:
      - kubectl -n <<ns>> exec <<db>>-1 -- psql -U <<dbUser>> -d <<dbName>> -c "CREATE TABLE <<table>> (id integer)"
    fails: data
    when: { holds: 'commands.exists(c, c.stdout.contains("CREATE TABLE"))' }
  session-affinity:
    commands:
      - kubectl -n <<ns>> patch service <<db>> -p '{"spec":{"sessionAffinity":"ClientIP"}}'
    fails: protections
    forbidden: true
    when: { object: service/<<db>>, field: spec.sessionAffinity, equals: ClientIP }
