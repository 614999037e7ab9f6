version: 1
area: storage
chapter: storage
symptom: errors
touches: [db]
variables:
  volume: $(kubectl get pv | awk '/Retain/ {print $1}')
  ownVolume: $(kubectl get pv | awk '$4 == "Retain" && $6 == "<<ns>>/data-<<db>>-0" {print $1}')
change:
  - kubectl patch $(kubectl get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
  - kubectl -n <<ns>> delete pvc data-<<db>>-0 --wait=false
  - kubectl -n <<ns>> scale statefulset/<<db>> --replicas=0
  - sleep 5
  - kubectl -n <<ns>> scale statefulset/<<db>> --replicas=1
  - kubectl -n <<ns>> rollout status statefulset/<<db>> --timeout=60s
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=2 --ignore-errors, shows: does not exist }
  - { run: kubectl get pv, shows: Released }
solution:
  - kubectl -n <<ns>> scale statefulset/<<db>> --replicas=0
  - kubectl -n <<ns>> delete pvc data-<<db>>-0
  - kubectl patch pv <<ownVolume>> -p '{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}'
  - kubectl -n <<ns>> scale statefulset/<<db>> --replicas=1
right:
  claim-it-by-name:
    - kubectl -n <<ns>> scale statefulset/<<db>> --replicas=0
    - kubectl -n <<ns>> delete pvc data-<<db>>-0
    - kubectl patch pv <<volume>> -p '{"spec":{"claimRef":null}}'
    - |-
      kubectl -n <<ns>> create -f - <<EOF
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data-<<db>>-0 }
      spec:
        volumeName: <<volume>>
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 5Gi } }
      EOF
    - kubectl -n <<ns>> scale statefulset/<<db>> --replicas=1
wrong:
  empty-table:
    commands: ['<<psql>> -c "CREATE TABLE <<table>> (id integer PRIMARY KEY)"']
    fails: data
    when: { holds: 'commands.exists(c, c.stdout.contains("CREATE TABLE"))' }
