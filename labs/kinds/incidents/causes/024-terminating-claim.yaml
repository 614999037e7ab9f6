version: 1
area: storage
chapter: storage
symptom: fragile
touches: [db]
variables:
  volume: $(kubectl get pv | awk '$6 == "<<ns>>/data-<<db>>-0" {print $1}')
  retain: kubectl patch pv <<volume>> -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
isDormant: true
change:
  - kubectl -n <<ns>> delete pvc --all --wait=false
waitSeconds: 5
diagnosis:
  - { run: "kubectl -n <<ns>> get pods,pvc", shows: Terminating }
  - { run: kubectl get pv, shows: Delete }
solution:
  - <<retain>>
  - kubectl -n <<ns>> scale statefulset/<<db>> --replicas=0
  - kubectl -n <<ns>> wait --for=delete pvc/data-<<db>>-0 --timeout=60s
  - kubectl patch pv <<volume>> -p '{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}'
  - kubectl -n <<ns>> scale statefulset/<<db>> --replicas=1
right:
  claim-it-by-name:
    - <<retain>>
    - kubectl -n <<ns>> scale statefulset/<<db>> --replicas=0
    - sleep 10
    - kubectl patch pv <<volume>> -p '{"spec":{"claimRef":null}}'
    - |-
      kubectl -n <<ns>> create -f - <<EOF
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data-<<db>>-0 }
      spec:
        volumeName: $(kubectl get pv -o jsonpath={..metadata.name})
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 5Gi } }
      EOF
    - kubectl -n <<ns>> scale statefulset/<<db>> --replicas=1
wrong:
  remove-the-finalizer:
    commands:
      - kubectl -n <<ns>> patch pvc data-<<db>>-0 -p '{"metadata":{"finalizers":null}}'
    fails: data
    when:
      holds: >-
        events.exists(e, e.reason == "ObjectDeleted" && e.kind == "PersistentVolumeClaim" && e.name == "data-<<db>>-0")
  only-retain:
    commands: [<<retain>>]
    fails: lasting
    when: { command: "kubectl -n <<ns>> get pv,pvc", matches: "Retain[^]*(Released|Terminating)" }
