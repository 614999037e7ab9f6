version: 1
since: 3
shape: schedule
area: policies
chapter: jobs
symptom: stale
touches: [namespace]
change:
  - kubectl -n <<ns>> create quota batch --hard=count/jobs.batch=1
diagnosis:
  - { run: <<runs>>, shows: Complete }
  - { run: kubectl -n <<ns>> events --for cronjob/<<cronJob>> --types=Warning | tail -1, shows: exceeded quota }
  - { run: kubectl -n <<ns>> describe cronjob <<cronJob>> | grep History, shows: "Successful.* (2|10)" }
solution:
  - kubectl -n <<ns>> patch resourcequota batch -p '{"spec":{"hard":{"count/jobs.batch":"10"}}}'
right:
  keep-no-history:
    - kubectl -n <<ns>> patch cronjob <<cronJob>> -p '{"spec":{"successfulJobsHistoryLimit":0,"failedJobsHistoryLimit":0}}'
completedWhen: { object: cronjob/<<cronJob>>, cel: object.spec.successfulJobsHistoryLimit == 0 }
wrong:
  delete-old-jobs:
    commands: [kubectl -n <<ns>> delete jobs --all]
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.matches("job.batch .* deleted"))' }
  delete-it:
    commands: [kubectl -n <<ns>> delete resourcequota batch]
    fails: protections
    loses: ResourceQuota
    when: { object: resourcequota/batch, absent: true }
