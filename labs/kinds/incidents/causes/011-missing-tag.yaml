version: 1
area: workloads
chapter: images
symptom: rollout
touches: [api]
variables:
  prefix: [release, build, rel]
change:
  - kubectl -n <<ns>> set image deployment/<<api>> api=workbook.example/api:<<prefix>>-<<nextVersion>>
  - kubectl -n <<ns>> annotate deployment/<<api>> kubernetes.io/change-cause='Release <<nextVersion>>'
diagnosis:
  - { run: kubectl -n <<ns>> get pods, shows: ErrImagePull|ImagePullBackOff }
  - { run: kubectl -n <<ns>> events --types=Warning | grep 'Failed to pull', shows: not found }
solution:
  - kubectl -n <<ns>> set image deployment/<<api>> api=workbook.example/api:<<nextVersion>>
right:
  roll-back: [kubectl -n <<ns>> rollout undo deployment/<<api>>]
wrong:
  never-pull:
    commands:
      - >-
        kubectl -n <<ns>> patch deployment <<api>>
        -p '{"spec":{"template":{"spec":{"containers":[{"name":"api","imagePullPolicy":"Never"}]}}}}'
    fails: restored
    when: { object: deployment/<<api>>, field: spec.template.spec.containers.*.imagePullPolicy, equals: Never }
