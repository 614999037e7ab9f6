version: 1
since: 3
shape: queue
basedOn: 19
symptom: late
touches: [worker]
change:
  - >-
    kubectl -n <<workerNs>> patch secret <<worker>>-secrets
    -p "{\"data\":{\"REDIS_PASSWORD\":\"$(echo <<queuePassword>> | base64)\"}}"
exposedBy:
  - kubectl -n <<workerNs>> rollout restart deployment/<<worker>>
diagnosis:
  - { run: <<workerLogs>>, shows: WRONGPASS }
  - { run: <<inApi>> printenv REDIS_PASSWORD, shows: <<queuePassword>> }
  - run: kubectl -n <<workerNs>> get secret <<worker>>-secrets -o json | jq '.data.REDIS_PASSWORD | @base64d'
    shows: '\\n'
solution:
  - &correct kubectl -n <<workerNs>> patch secret <<worker>>-secrets -p '{"stringData":{"REDIS_PASSWORD":"<<queuePassword>>"}}'
  - <<restartWorkers>>
right:
  delete-the-pods: [*correct, kubectl -n <<workerNs>> delete pods -l app=<<worker>>]
wrong:
  empty-the-queue:
    commands: [<<redis>> flushall, *correct, <<restartWorkers>>]
    fails: data
    when: { holds: 'commands.exists(c, c.stdout == "OK\n")' }
