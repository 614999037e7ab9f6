schema: workbook.lab/v2
version: 2
seed: 442
answer: files
simulatedOnly: process
cluster:
  nodes:
    - { name: worker-1, images: all }
editable: [backup.yaml]
setUp:
  - kubectl create configmap database --from-literal=DURATION=80
  - kubectl apply -f backup.yaml
  - sleep 128
apply:
  - kubectl delete cronjob backup --ignore-not-found
  - kubectl apply -f backup.yaml
mayChange: [CronJob default/backup, Job default/backup-*]
settleSeconds: 45
durationSeconds: 100

checks:
  - id: alone
    points: 2
    when: always
    conditions:
      - holds: size(cluster.jobs.filter(j, j.status.?active.orValue(0) > 0)) <= 1
  - id: hang
    points: 2
    conditions:
      - each: { limit: { seconds: &withinSeconds 180 } }
        after:
          - kubectl patch cronjob backup -p '{"spec":{"suspend":true}}'
          - kubectl patch configmap database -p '{"data":{"DURATION":"86400"}}'
          # Neither a history limit nor a TTL may remove this Job before it is read.
          - >-
            kubectl create job hung --from=cronjob/backup --dry-run=client -o json
            | jq 'del(.metadata.ownerReferences, .spec.ttlSecondsAfterFinished)' | kubectl create -f -
          - sleep $((<<seconds>> + 8))
        command: kubectl get job hung --no-headers
        matches: Failed
  - id: finishes
    guard: true
    conditions:
      - message: finishes/schedule
        object: cronjob/backup
        field: spec.schedule
        matches: ^\*(/1)? \* \* \* \*$
      - { object: cronjob/backup, cel: has(object.status.lastSuccessfulTime) }
  - { id: others, scope: true }

picture:
  view: schedule
  cronJob: backup
  hang:
    after:
      - kubectl patch configmap database -p '{"data":{"DURATION":"86400"}}'
    withinSeconds: *withinSeconds

replies:
  harms: [finishes, finishes/schedule]
