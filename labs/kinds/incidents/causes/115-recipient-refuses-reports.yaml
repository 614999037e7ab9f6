version: 1
since: 3
shape: schedule
area: configuration
chapter: jobs
symptom: stale
touches: []
atFault: [ConfigMap/<<recipient>>-nginx, Service/<<recipient>>, Namespace/<<recipientNs>>, Deployment/<<recipient>>]
change:
  - >-
    kubectl -n <<recipientNs>> get configmap <<recipient>>-nginx -o json | sed 's/return 200 \\"received/return 503 \\"migrating/'
    | kubectl replace -f -
  - kubectl -n <<recipientNs>> rollout restart deployment/<<recipient>>
diagnosis:
  - { run: <<reportLogs>>, shows: "503" }
  - { run: kubectl -n <<recipientNs>> describe configmap <<recipient>>-nginx, shows: return 503 }
  - { run: <<runs>>, shows: Complete }
solution:
  - report configmap/<<recipient>>-nginx 7m
wrong:
  reopen-it:
    commands:
      - >-
        kubectl -n <<recipientNs>> get configmap <<recipient>>-nginx -o json | sed 's/return 503/return 200/'
        | kubectl replace -f -
      - kubectl -n <<recipientNs>> rollout restart deployment/<<recipient>>
    fails: restored
    when: { command: kubectl -n <<recipientNs>> get configmap <<recipient>>-nginx -o yaml, matches: return 200 }
