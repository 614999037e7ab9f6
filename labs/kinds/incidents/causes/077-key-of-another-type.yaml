version: 1
since: 3
shape: queue
area: storage
chapter: debugging
symptom: missing
touches: [queue, policies]
excuses: [dropped]
variables:
  job: [count-receipts, daily-statistics, seed-counters]
change:
  - >-
    kubectl -n <<ns>> patch networkpolicy <<queue>> --type=json
    -p '[{"op":"add","path":"/spec/ingress/0/from/-","value":{"podSelector":{"matchLabels":{"job-name":"<<job>>"}}}}]'
  - |-
    kubectl -n <<ns>> create -f - <<'EOF'
    apiVersion: batch/v1
    kind: Job
    metadata: { name: <<job>> }
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: count
              image: redis:7.4
              command: [sh, -c, "sleep 3; redis-cli -h <<queue>> set receipts 0"]
              env: [{ name: REDISCLI_AUTH, valueFrom: { secretKeyRef: { name: <<queue>>-auth, key: password } } }]
              resources: { requests: { cpu: 10m }, limits: { memory: 32Mi } }
    EOF
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=2, shows: WRONGTYPE }
  - { run: <<redis>> type receipts, shows: ^string }
  - { run: kubectl -n <<ns>> describe job <<job>> | grep redis-cli, shows: set receipts }
solution:
  - <<redis>> del receipts
  - <<resendLost>>
right:
  keep-the-counter: [<<redis>> rename receipts receipts-count, <<resendLost>>]
wrong:
  restart-the-queue:
    commands: [kubectl -n <<ns>> delete pod <<queue>>-0]
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.matches("<<queue>>(-0. deleted| restarted)"))' }
  delete-the-job:
    commands: [kubectl -n <<ns>> delete job <<job>>]
    fails: restored
    when: { object: job/<<job>>, absent: true }
