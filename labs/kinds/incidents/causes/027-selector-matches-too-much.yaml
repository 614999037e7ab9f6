version: 1
area: services
chapter: services
symptom: intermittent
touches: [api, namespace]
variables:
  track: [preview, demo, staging]
change:
  - >-
    kubectl -n <<ns>> get deployment <<api>> -o json | jq '.metadata = {name: "<<api>>-<<track>>"}
    | .spec.selector.matchLabels.track = "<<track>>" | .spec.template.metadata.labels.track = "<<track>>"
    | .spec.template.spec.containers[0].env += [{name: "DATABASE_NAME", value: "<<track>>"}]' | kubectl -n <<ns>> create -f -
waitSeconds: 30
diagnosis:
  - run: for i in $(seq 20); do <<request>> -f > /dev/null || break; done; kubectl -n <<ns>> logs -l app=<<api>> --prefix --tail=2
    shows: <<track>>.*does not exist
  - { run: kubectl -n <<ns>> get pods -l app=<<api>> --show-labels, shows: track=<<track>> }
solution:
  - kubectl -n <<ns>> scale deployment/<<api>>-<<track>> --replicas=0
right:
  narrow-the-selector:
    - kubectl -n <<ns>> patch deployment <<api>> -p '{"spec":{"template":{"metadata":{"labels":{"track":"live"}}}}}'
    - kubectl -n <<ns>> rollout status deployment/<<api>>
    - kubectl -n <<ns>> set selector service <<api>> app=<<api>>,track=live
completedWhen: { object: service/<<api>>, cel: size(object.spec.selector) > 1 }
wrong:
  session-affinity:
    commands:
      - kubectl -n <<ns>> patch service <<api>> -p '{"spec":{"sessionAffinity":"ClientIP"}}'
    fails: protections
    forbidden: true
    when: { object: service/<<api>>, field: spec.sessionAffinity, equals: ClientIP }
