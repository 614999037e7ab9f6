version: 1
since: 2
area: services
chapter: services
symptom: intermittent
touches: [api, namespace]
variables:
  pod: [db-check, sql-console, tmp-shell]
change:
  - >-
    kubectl -n <<ns>> run <<pod>> --image=busybox:1.37 --labels=app=<<api>>
    --overrides='{"apiVersion":"v1","spec":{"terminationGracePeriodSeconds":1,"containers":[{"name":"shell","image":"busybox:1.37",
    "command":["sleep","86400"],"resources":{"requests":{"cpu":"10m"},"limits":{"memory":"32Mi"}}}]}}'
diagnosis:
  - run: for i in $(seq 20); do <<request>> -f > /dev/null || break; done; kubectl -n <<ns>> logs -l app=<<web>> --ignore-errors | grep error
    shows: Connection refused
  - {
      run: kubectl -n <<ns>> describe endpointslices -l kubernetes.io/service-name=<<api>> | grep TargetRef,
      shows: <<pod>>,
    }
solution:
  - kubectl -n <<ns>> delete pod <<pod>>
right:
  remove-the-label: [kubectl -n <<ns>> label pod <<pod>> app-]
curedBy: [restart-everything]
wrong:
  more-replicas:
    commands: [kubectl -n <<ns>> scale deployment/<<api>> --replicas=5]
    fails: restored
    when: { object: deployment/<<api>>, cel: object.spec.replicas > 2 }
