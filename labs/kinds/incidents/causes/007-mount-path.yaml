version: 1
area: storage
chapter: storage
symptom: errors
touches: [db]
variables:
  mountPath: [/var/lib/postgres/data, /var/lib/pgsql/data, /data]
change:
  - >-
    kubectl -n <<ns>> patch statefulset <<db>> --type=json
    -p '[{"op":"replace","path":"/spec/template/spec/containers/0/volumeMounts/0/mountPath","value":"<<mountPath>>"}]'
waitSeconds: 25
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=2 --ignore-errors, shows: does not exist }
  - { run: "kubectl -n <<ns>> describe pod <<db>>-0 | grep -E 'PGDATA|from data'", shows: PGDATA|<<mountPath>> }
  - { run: kubectl -n <<ns>> exec <<db>>-0 -- ls <<mountPath>>, shows: pgdata }
solution:
  - >-
    kubectl -n <<ns>> patch statefulset <<db>> --type=json
    -p '[{"op":"replace","path":"/spec/template/spec/containers/0/volumeMounts/0/mountPath","value":"/var/lib/postgresql/data"}]'
right:
  roll-back: [kubectl -n <<ns>> rollout undo statefulset/<<db>>]
  move-pgdata: [kubectl -n <<ns>> set env statefulset/<<db>> PGDATA=<<mountPath>>/pgdata]
wrong:
  empty-table:
    commands: ['<<psql>> -c "CREATE TABLE <<table>> (id integer PRIMARY KEY)"']
    fails: data
    when: { holds: 'commands.exists(c, c.stdout.contains("CREATE TABLE"))' }
