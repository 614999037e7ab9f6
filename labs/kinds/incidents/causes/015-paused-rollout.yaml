version: 1
area: workloads
chapter: deployments
symptom: rollout
touches: [api]
change:
  - kubectl -n <<ns>> rollout pause deployment/<<api>>
exposedBy:
  - kubectl -n <<ns>> set image deployment/<<api>> api=workbook.example/api:<<nextVersion>>
  - kubectl -n <<ns>> annotate deployment/<<api>> kubernetes.io/change-cause='Release <<nextVersion>>'
waitSeconds: 5
diagnosis:
  - { run: kubectl -n <<ns>> get deployments, shows: 2/2 +0 }
  - { run: kubectl -n <<ns>> describe deployment <<api>> | grep -A 4 Conditions, shows: DeploymentPaused }
solution:
  - kubectl -n <<ns>> rollout resume deployment/<<api>>
right:
  patch:
    - kubectl -n <<ns>> patch deployment <<api>> -p '{"spec":{"paused":false}}'
wrong:
  delete-pods:
    commands: [kubectl -n <<ns>> delete pods -l app=<<api>>]
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.matches("pod .<<api>>-.* deleted"))' }
