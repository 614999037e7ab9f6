version: 1
since: 3
shape: schedule
area: configuration
chapter: jobs
symptom: stale
touches: [schedule]
change:
  - kubectl -n <<ns>> patch cronjob <<cronJob>> -p '{"spec":{"schedule":"0 2 * * *","suspend":true}}'
diagnosis:
  - { run: <<runs>>, shows: Complete }
  - { run: <<schedule>>, shows: "0 2 .* True " }
solution:
  - kubectl -n <<ns>> patch cronjob <<cronJob>> -p '{"spec":{"schedule":"*/2 * * * *","suspend":false}}'
right:
  every-minute:
    - kubectl -n <<ns>> patch cronjob <<cronJob>> -p '{"spec":{"schedule":"* * * * *","suspend":false}}'
wrong:
  by-hand:
    commands: [<<runByHand>>]
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.matches("job.batch/.* created"))' }
  only-resume:
    commands:
      - kubectl -n <<ns>> patch cronjob <<cronJob>> -p '{"spec":{"suspend":false}}'
    fails: restored
    when: { object: cronjob/<<cronJob>>, cel: '!object.spec.suspend && object.spec.schedule == "0 2 * * *"' }
