version: 1
since: 3
shape: schedule
area: configuration
chapter: jobs
symptom: stale
touches: [schedule]
change:
  - kubectl -n <<ns>> patch cronjob <<cronJob>> -p '{"spec":{"startingDeadlineSeconds":0}}'
diagnosis:
  - { run: <<runs>>, shows: Complete }
  - { run: <<schedule>>, shows: "False +0 " }
  - { run: kubectl -n <<ns>> describe cronjob <<cronJob>> | grep Deadline, shows: " 0s" }
solution:
  - kubectl -n <<ns>> patch cronjob <<cronJob>> -p '{"spec":{"startingDeadlineSeconds":150}}'
right:
  no-deadline:
    - kubectl -n <<ns>> patch cronjob <<cronJob>> -p '{"spec":{"startingDeadlineSeconds":null}}'
wrong:
  by-hand:
    commands: [<<runByHand>>]
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.matches("job.batch/.* created"))' }
