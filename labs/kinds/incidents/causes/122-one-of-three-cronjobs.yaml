version: 1
since: 3
shape: leader
area: workloads
chapter: jobs
symptom: now-and-then
touches: [replicas, dns]
culprits: [CronJob/audit-orders]
variables:
  exportMinutes: [2, 4]
# The first audit begins within a minute, so the ticket usually comes between the second and the third.
change:
  - >-
    kubectl -n <<ns>> create configmap order-tools --from-literal=LEADER_HOST=<<db>>
    --from-literal=REPLICA_HOSTS='<<replicas>>-0.<<replicas>> <<replicas>>-1.<<replicas>>'
  - |-
    (minute=$(($(date +%s) / 60))
    for entry in "audit $(((minute + 1) % 3))-59/3" "export */<<exportMinutes>>" "forecast $(((minute + 2) % 3))-59/3"; do
    kubectl -n <<ns>> create -f - <<EOF
    apiVersion: batch/v1
    kind: CronJob
    metadata: { name: ${entry% *}-orders }
    spec:
      schedule: "${entry#* } * * * *"
      concurrencyPolicy: Forbid
      jobTemplate:
        spec:
          backoffLimit: 0
          ttlSecondsAfterFinished: 0
          template:
            metadata: { labels: { app: order-tools, store: <<store>> } }
            spec:
              restartPolicy: Never
              automountServiceAccountToken: false
              securityContext: { runAsNonRoot: true, runAsUser: 999 }
              containers:
                - name: task
                  image: workbook.example/order-tools:1.0
                  args: [${entry% *}]
                  envFrom: [{ configMapRef: { name: order-tools } }]
                  env: [{ name: REDISCLI_AUTH, valueFrom: { secretKeyRef: { name: <<store>>-auth, key: password } } }]
                  resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 32Mi } }
    EOF
    done)
shownAs: [kubectl -n <<ns>> create -f order-tools.yaml]
waitSeconds: 150
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=-1 | grep 'cannot read' | tail -2, shows: no such key }
  - run: >-
      <<promql>> '(minute() and on () sum(increase(shop_orders_total[30s])) > sum(increase(shop_orders_read_back_total[30s])))[8m:15s]'
    shows: ^\d+ @
  - { run: kubectl -n <<ns>> get cronjobs, shows: ^audit }
solution:
  - kubectl -n <<ns>> patch cronjob audit-orders -p '{"spec":{"suspend":true}}'
right:
  delete-it: [kubectl -n <<ns>> delete cronjob audit-orders --cascade=orphan]
wrong:
  suspend-all:
    commands:
      - for task in audit export forecast; do kubectl -n <<ns>> patch cronjob $task-orders -p '{"spec":{"suspend":true}}'; done
    fails: protections
    forbidden: true
    when:
      objects: cronjobs
      cel: size(objects.filter(c, c.metadata.name in ["export-orders", "forecast-orders"] && !c.spec.suspend)) < 2
  at-night:
    commands: ['kubectl -n <<ns>> patch cronjob audit-orders -p ''{"spec":{"schedule":"0 3 * * *"}}''']
    fails: restored
    when: { objects: cronjobs, cel: 'objects.exists(c, !c.spec.schedule.matches("^(\\*/[24]|\\d-59/3) \\* "))' }
  restart-the-replicas:
    commands: [<<restartReplicas>>]
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.contains("/<<replicas>> restarted"))' }
