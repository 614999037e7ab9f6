version: 1
since: 3
shape: schedule
area: workloads
chapter: jobs
symptom: stale
touches: [report]
variables:
  tag: [1.0.1, v1.1, 1.1-final]
change:
  - kubectl -n <<ns>> set image cronjob/<<cronJob>> report=workbook.example/tea-shop:<<tag>>
  - sleep 121
  - kubectl -n <<ns>> set image cronjob/<<cronJob>> report=workbook.example/tea-shop:1.1
waitSeconds: 0
diagnosis:
  - { run: <<runs>>, shows: Running }
  - { run: kubectl -n <<ns>> events --for cronjob/<<cronJob>> | tail -2, shows: JobAlreadyActive }
  - { run: kubectl -n <<ns>> events --types=Warning | grep 'Failed to pull' | tail -1, shows: <<tag>> }
solution:
  - kubectl -n <<ns>> delete jobs -l app=<<cronJob>> --field-selector status.successful=0
right:
  replace:
    - kubectl -n <<ns>> patch cronjob <<cronJob>> -p '{"spec":{"concurrencyPolicy":"Replace"}}'
wrong:
  by-hand:
    commands: [<<runByHand>>]
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.matches("job.batch/.* created"))' }
  deadline-for-later-runs:
    commands:
      - kubectl -n <<ns>> patch cronjob <<cronJob>> -p '{"spec":{"jobTemplate":{"spec":{"activeDeadlineSeconds":60}}}}'
    fails: restored
    when: { object: cronjob/<<cronJob>>, cel: has(object.spec.jobTemplate.spec.activeDeadlineSeconds) }
  allow-overlap:
    commands:
      - kubectl -n <<ns>> patch cronjob <<cronJob>> -p '{"spec":{"concurrencyPolicy":"Allow"}}'
    fails: protections
    loses: concurrencyPolicy
    when: { object: cronjob/<<cronJob>>, field: spec.concurrencyPolicy, equals: Allow }
