version: 1
area: workloads
chapter: probes
symptom: rollout
touches: [api]
variables:
  startSeconds: [25, 30]
change:
  - >-
    kubectl -n <<ns>> patch deployment <<api>> -p '{"metadata":{"annotations":{"kubernetes.io/change-cause":
    "Release <<nextVersion>>"}},"spec":{"template":{"spec":{"containers":[{"name":"api",
    "image":"workbook.example/api:<<nextVersion>>","env":[{"name":"START_SECONDS","value":"<<startSeconds>>"}]}]}}}}'
waitSeconds: 40
diagnosis:
  - { run: kubectl -n <<ns>> get pods, shows: ^<<api>>-.* 0/1 }
  - { run: kubectl -n <<ns>> events | grep -i liveness, shows: failed liveness probe }
  - { run: kubectl -n <<ns>> describe deployment <<api>> | grep -E 'Liveness|START', shows: Liveness|START }
solution:
  - >-
    kubectl -n <<ns>> patch deployment <<api>> -p '{"spec":{"template":{"spec":{"containers":[{"name":"api",
    "startupProbe":{"httpGet":{"path":"/healthz","port":"http"},"periodSeconds":5,"failureThreshold":24}}]}}}}'
right:
  longer-delay:
    - >-
      kubectl -n <<ns>> patch deployment <<api>>
      -p '{"spec":{"template":{"spec":{"containers":[{"name":"api","livenessProbe":{"initialDelaySeconds":60}}]}}}}'
wrong:
  no-liveness:
    commands:
      - >-
        kubectl -n <<ns>> patch deployment <<api>>
        -p '{"spec":{"template":{"spec":{"containers":[{"name":"api","livenessProbe":null}]}}}}'
    fails: protections
    loses: livenessProbe
    when: { object: deployment/<<api>>, cel: '!json.contains("\"livenessProbe\":")' }
