version: 1
since: 3
shape: schedule
area: configuration
chapter: configuration
symptom: stale
touches: [report]
variables:
  key: [REPORT_ENDPOINT, REPORTS_URL, RECIPIENT_URL]
change:
  - >-
    kubectl -n <<ns>> patch configmap <<cronJob>>-config --type=json
    -p '[{"op":"move","from":"/data/REPORT_URL","path":"/data/<<key>>"}]'
  - kubectl -n <<ns>> patch cronjob <<cronJob>> -p '{"spec":{"successfulJobsHistoryLimit":10}}'
  - kubectl -n <<ns>> annotate configmap <<cronJob>>-config example.com/renamed='REPORT_URL is <<key>> from release 3.0 on'
giveaway: { text: example.com/renamed }
diagnosis:
  - { run: <<runs>>, shows: Complete }
  - { run: <<reportLogs>>, shows: "INFO orders:" }
  - { run: kubectl -n <<ns>> describe configmap <<cronJob>>-config, shows: <<key>> }
solution:
  - kubectl -n <<ns>> patch configmap <<cronJob>>-config -p '{"data":{"REPORT_URL":"<<reportUrl>>"}}'
right:
  full-name:
    - kubectl -n <<ns>> set env cronjob/<<cronJob>> REPORT_URL=http://<<recipient>>.<<recipientNs>>.svc.cluster.local/reports
wrong:
  restart-the-recipient:
    commands: [kubectl -n <<recipientNs>> rollout restart deployment/<<recipient>>]
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.contains("/<<recipient>> restarted"))' }
