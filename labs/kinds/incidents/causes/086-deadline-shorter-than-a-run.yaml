version: 1
since: 3
shape: schedule
area: workloads
chapter: jobs
symptom: stale
touches: [report, policies] # a run that is cut short never logs that a policy blocks it
variables:
  seconds: [2, 3]
change:
  - kubectl -n <<ns>> patch cronjob <<cronJob>> -p '{"spec":{"jobTemplate":{"spec":{"activeDeadlineSeconds":<<seconds>>}}}}'
diagnosis:
  - { run: <<runs>>, shows: Failed }
  - { run: kubectl -n <<ns>> events --types=Warning | grep Job/ | tail -2, shows: DeadlineExceeded }
  - { run: <<schedule>> -o yaml | grep DeadlineSeconds, shows: "activeDeadlineSeconds: <<seconds>>" }
solution:
  - kubectl -n <<ns>> patch cronjob <<cronJob>> -p '{"spec":{"jobTemplate":{"spec":{"activeDeadlineSeconds":100}}}}'
wrong:
  more-retries:
    commands:
      - kubectl -n <<ns>> patch cronjob <<cronJob>> -p '{"spec":{"jobTemplate":{"spec":{"backoffLimit":6}}}}'
    fails: restored
    when: { object: cronjob/<<cronJob>>, cel: object.spec.jobTemplate.spec.backoffLimit > 1 }
  starting-deadline:
    commands:
      - kubectl -n <<ns>> patch cronjob <<cronJob>> -p '{"spec":{"startingDeadlineSeconds":600}}'
    fails: restored
    when: { object: cronjob/<<cronJob>>, cel: "object.spec.?startingDeadlineSeconds.orValue(600) > 150" }
