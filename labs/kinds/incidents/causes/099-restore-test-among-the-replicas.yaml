version: 1
since: 3
shape: leader
basedOn: 57
symptom: some-unreadable
touches: [replicas, namespace]
variables:
  pod: [restore-test, redis-scratch, upgrade-check]
change:
  - >-
    kubectl -n <<ns>> get statefulset <<replicas>> -o json | jq '.spec.template | .apiVersion = "v1" | .kind = "Pod"
    | .metadata.name = "<<pod>>" | .spec.containers[0].args |= .[5:]' | kubectl -n <<ns>> create -f -
diagnosis:
  - { run: <<leader>> <<replication>>, shows: "^connected_slaves:2" }
  - run: kubectl -n <<ns>> describe endpointslices -l kubernetes.io/service-name=<<replicas>> | grep TargetRef
    shows: <<pod>>
  - { run: kubectl -n <<ns>> exec <<pod>> -- redis-cli role, shows: ^master }
right:
  remove-the-label: [kubectl -n <<ns>> label pod <<pod>> role-]
wrong:
  more-replicas:
    commands: [kubectl -n <<ns>> scale statefulset/<<replicas>> --replicas=4]
    fails: restored
    when: { object: statefulset/<<replicas>>, cel: object.spec.replicas > 2 }
