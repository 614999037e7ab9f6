data-after-deletion:
  kind: predict-run
  claims: [001-66, 001-67]
  experiment: stateful-data-after-deletion
  options: [there, empty, refused]
  right: there
  misconceptions: { empty: data-belongs-outside, refused: data-belongs-outside }
  section: lose-the-primary
  run:
    cluster: &storage { workers: 1, addOns: [local-path-provisioner] }
    files: &redis
      db.yaml: |
        apiVersion: v1
        kind: Service
        metadata: { name: db }
        spec: { clusterIP: None, selector: { app: db }, ports: [{ port: 6379 }] }
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: db }
        spec:
          serviceName: db
          replicas: 3
          selector: { matchLabels: { app: db } }
          template:
            metadata: { labels: { app: db } }
            spec:
              containers:
                - name: redis
                  image: redis:7.2
                  command:
                    - sh
                    - -c
                    - |
                      if [ "$HOSTNAME" = db-0 ]; then exec redis-server --appendonly yes; fi
                      exec redis-server --appendonly yes --replicaof db-0.db 6379
                  volumeMounts: [{ name: data, mountPath: /data }]
          volumeClaimTemplates:
            - metadata: { name: data }
              spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
    setup: [&create kubectl create -f db.yaml, kubectl scale sts db --replicas=1, &ready kubectl rollout status sts/db]
    given: [kubectl exec db-0 -- redis-cli set order sencha]
    steps: [kubectl delete pod db-0, sleep 5, kubectl exec db-0 -- redis-cli get order]
    marks: [^sencha]

empty-dir:
  kind: predict-run
  claims: [001-66]
  experiment: stateful-empty-dir-after-deletion
  options: [there, same-node, empty]
  right: empty
  misconceptions: { there: empty-dir-keeps-data, same-node: empty-dir-keeps-data }
  section: pods#what-a-restart-keeps

balanced-inside:
  claims: [001-68]
  experiment: stateful-balanced-inside
  options: [nobody, both, one]
  right: both
  misconceptions: { nobody: balancers-stand-outside, one: balancers-stand-outside }
  section: services#call-it-by-name

alias:
  kind: predict-output
  claims: [001-71]
  experiment: stateful-alias-of-a-name
  options: [address, name, cluster-ip]
  right: name
  misconceptions: { address: external-name-forwards, cluster-ip: external-name-forwards }
  section: inside-or-outside-the-cluster

alias-of-an-address:
  claims: [001-71]
  experiment: stateful-alias-of-an-address
  options: [nothing, address, proxy]
  right: nothing
  misconceptions: { address: external-name-takes-addresses, proxy: external-name-forwards }
  section: inside-or-outside-the-cluster

two-lists:
  kind: number
  claims: [001-71]
  experiment: stateful-addresses-behind
  facts: { listed: 1, pods: 2, right: 3 }
  unit: count
  right: 3
  misconceptions: [[2, selector-clears-the-list]]
  variants:
    - facts: { listed: 2, pods: 3, right: 5 }
      unit: count
      right: 5
      misconceptions: [[3, selector-clears-the-list]]
    - facts: { listed: 1, pods: 3, right: 4 }
      unit: count
      right: 4
      misconceptions: [[3, selector-clears-the-list]]

next-name:
  kind: predict-run
  claims: [004-60]
  experiment: stateful-next-name
  options: [new, next, same]
  right: same
  misconceptions: { new: every-pod-is-new, next: every-pod-is-new }
  section: a-statefulset-gives-each-replica-an-identity
  run:
    cluster: *storage
    files: *redis
    setup: &members [*create, *ready, sleep 30]
    given: [kubectl get pods]
    steps: [kubectl delete pod db-1, sleep 4, kubectl get pods]
    marks: ['^db-1 .*Running +0 +\ds']

members:
  kind: number
  claims: [004-60]
  experiment: stateful-members-made
  facts: { replicas: 3 }
  unit: count
  right: 1
  misconceptions: [[3, members-start-together]]
  variants: []
  section: order

new-address:
  claims: [004-60]
  experiment: stateful-new-address
  options: [address, name, neither]
  right: name
  misconceptions: { address: identity-is-the-address, neither: every-pod-is-new }
  section: lose-the-primary
  run:
    cluster: *storage
    files: *redis
    setup: &client [*create, kubectl run client --image=redis:7.2 -- sleep 3600, *ready, sleep 2]
    steps:
      - kubectl exec client -- getent hosts db-0.db
      - kubectl delete pod db-0
      - sleep 35
      - kubectl exec client -- getent hosts db-0.db
    marks: ["^10.244.0.4 +db-0", '^10.244.0.(?!4 )\d+ +db-0']

force:
  claims: [001-66]
  experiment: stateful-program-after-force
  options: [ends, runs-on, restarted]
  right: runs-on
  misconceptions: { ends: force-ends-the-process, restarted: waiting-is-a-fault }
  section: at-most-one-pod-per-identity

no-database:
  claims: [001-70]
  asks: recall
  source: https://kubernetes.io/docs/tutorials/stateful-application/zookeeper/
  options: [zabbix, mysql, zookeeper]
  right: zabbix
  misconceptions: { mysql: data-belongs-outside, zookeeper: data-belongs-outside }
  section: inside-or-outside-the-cluster

fits:
  kind: match
  claims: [001-69, 001-70, 001-71]
  source: https://kubernetes.io/docs/concepts/workloads/controllers/
  left: [alike, members, each-node, address, name]
  options: [deployment, stateful-set, daemon-set, slice, external-name]
  pairs:
    alike: deployment
    members: stateful-set
    each-node: daemon-set
    address: slice
    name: external-name
  misconception: data-belongs-outside
  section: what-has-to-survive

read-the-members:
  source: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/
  options: [probe, room, claim]
  right: probe
  section: order
  run:
    files:
      queue.yaml: |
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: queue }
        spec:
          replicas: 3
          selector: { matchLabels: { app: queue } }
          template:
            metadata: { labels: { app: queue } }
            spec:
              containers: [{ name: redis, image: "redis:7.2", readinessProbe: { tcpSocket: { port: 6380 } } }]
    setup: [kubectl create -f queue.yaml, sleep 300]
    steps: [kubectl describe pod queue-0 | grep Warning, kubectl get pod queue-1]
    marks: [Readiness probe failed]

writes-sometimes-fail:
  source: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/
  options: [address, member, target]
  right: member
  section: a-statefulset-gives-each-replica-an-identity
  run:
    cluster: *storage
    files: *redis
    setup: *client
    steps:
      - kubectl expose service db --name=with-ip --port=6379 --target-port=6379
      - sleep 2
      - seq 9 | xargs -n 1 kubectl exec client -- redis-cli -h with-ip set order | grep . | sort | uniq -c
      - seq 9 | xargs -n 1 kubectl exec client -- redis-cli -h db-0.db set order | uniq -c
    marks: [READONLY, 9 OK]

no-replication:
  source: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/
  options: [copy, shared, empty]
  right: empty
  section: lose-the-primary
  run:
    cluster: *storage
    files:
      db.yaml: |
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: db }
        spec:
          selector: { matchLabels: { app: db } }
          template:
            metadata: { labels: { app: db } }
            spec:
              containers:
                - name: postgres
                  image: postgres:17
                  env: [{ name: POSTGRES_PASSWORD, value: example }, { name: PGUSER, value: postgres }]
                  volumeMounts: [{ name: data, mountPath: /var/lib/postgresql/data, subPath: pgdata }]
          volumeClaimTemplates:
            - metadata: { name: data }
              spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
    setup:
      - *create
      - *ready
      - sleep 10
      - kubectl exec db-0 -- psql -c "CREATE TABLE orders (tea text); INSERT INTO orders VALUES ('sencha')"
    given: [kubectl exec db-0 -- psql -c 'SELECT * FROM orders']
    steps: [kubectl scale statefulset db --replicas=2, sleep 20, kubectl exec db-1 -- psql -c 'SELECT * FROM orders']
    marks: ['"orders" does not exist']

broken-update:
  source: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/
  options: [all, low, high]
  right: low
  section: updates
  run:
    cluster: *storage
    files: *redis
    setup: [*create, kubectl scale sts db --replicas=5, *ready]
    given: [kubectl get statefulset db]
    steps: [&break kubectl set image statefulset/db redis=redis:74, sleep 600, kubectl get pods]
    marks: [db-3 +1/1, db-4 +0/1]

members-without-names:
  options: [headless, link, selector]
  right: link
  section: a-statefulset-gives-each-replica-an-identity
  run:
    cluster: { workers: 1 }
    commands:
      - |-
        cat > db.yaml <<'EOF'
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: db }
        spec:
          serviceName: db
          selector: { matchLabels: { app: db } }
          template:
            metadata: { labels: { app: db } }
            spec: { containers: [{ name: app, image: "nginx:1.27" }] }
        EOF
      - kubectl apply -f db.yaml
      - kubectl create service clusterip members --clusterip=None --tcp=80; kubectl set selector service members app=db
      - kubectl run client --image=busybox:1.37 -- sleep 600; sleep 10
      - for to in members db-0.members; do kubectl exec client -- wget -qO /dev/null $to && echo $to; done > seen 2>&1
      - "sed 's/serviceName: db/serviceName: members/' db.yaml | kubectl replace --force -f -; sleep 40"
      - cat seen; kubectl exec client -- wget -qO- db-0.members
    matches: ^members\n.*bad address[^]*Welcome to nginx

discard-a-volume:
  kind: command
  section: order
  vary: { member: [2, 1] }
  run:
    cluster: *storage
    files: *redis
    setup: [*create, *ready, kubectl scale sts db --replicas=1, sleep 10]
    given: [kubectl get pods]
    steps: [sleep 2, kubectl get pvc data-db-0 data-db-1 data-db-2 -o name]
    marks: ['"data-db-<<member>>" not found']
  mayChange: [PersistentVolumeClaim default/data-db-<<member>>, PersistentVolume *]
  mustSurvive: [Pod default/db-0]
  conditions:
    - { object: persistentvolumeclaim/data-db-<<member>>, absent: true }
    - after: [sleep 20]
      holds: cluster.persistentvolumes.all(volume, volume.spec.claimRef.name != 'data-db-<<member>>')
      message: retained
  limits:
    - holds: cluster.persistentvolumes.filter(volume, volume.status.phase == 'Bound' && !has(volume.metadata.deletionTimestamp)).size() == 2
      message: others
  right: [kubectl delete pvc data-db-<<member>>, kubectl delete persistentvolumeclaim/data-db-<<member>> --wait=false]
  wrong:
    - kubectl delete pod db-<<member>>
    - kubectl delete pvc data-db-1 data-db-2
    - kubectl delete pvc data-db-<<member>>; kubectl delete pv --all --wait=false
    - kubectl patch $(kubectl get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'; kubectl delete pvc data-db-<<member>>

stuck-member:
  kind: command
  section: updates
  vary: { last: [2, 1], healthy: [1, 0] }
  run:
    cluster: *storage
    files: *redis
    setup:
      - *create
      - kubectl scale sts db --replicas=<<last+1>>
      - *ready
      - *break
      - sleep 20
      - kubectl set image statefulset/db redis=redis:7.2
      - sleep 60
    given: [kubectl get pods]
    steps: [sleep 10, kubectl get pods]
    marks: [db-<<last>> +1/1]
  mayChange: [Pod default/db-<<last>>]
  mustSurvive: [Pod default/db-0, Pod default/db-<<healthy>>, PersistentVolumeClaim default/*]
  conditions: [{ holds: ready.db == <<last+1>> }]
  limits:
    - { each: [db-0, db-<<healthy>>], object: pod/<<id>>, field: status.containerStatuses.*.restartCount, equals: 0 }
  right:
    - kubectl delete pod db-<<last>>
    - kubectl delete po/db-<<last>> --wait=false
    - kubectl delete pods --field-selector status.phase=Pending
    - kubectl set image pod/db-<<last>> redis=redis:7.2
    - kubectl scale sts db --replicas=<<last>>; sleep 5; kubectl scale sts db --replicas=<<last+1>>
  wrong:
    - kubectl rollout restart statefulset db
    - kubectl delete pods -l app=db
    - kubectl delete pod db-<<last>>; kubectl exec db-0 -- sh -c 'kill 1'; sleep 20

name-the-members:
  kind: fix
  section: a-statefulset-gives-each-replica-an-identity
  vary: { service: [members, peers] }
  run:
    files:
      service.yaml: |
        apiVersion: v1
        kind: Service
        metadata:
          name: db
        spec:
          clusterIP: None
          selector:
            app: db
          ports:
            - port: 6379
      db.yaml: |
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: db }
        spec:
          serviceName: <<service>>
          replicas: 2
          selector: { matchLabels: { app: db } }
          template:
            metadata: { labels: { app: db } }
            spec: { containers: [{ name: redis, image: "redis:7.2" }] }
    setup: [*create, *ready]
    steps: [sleep 3, kubectl exec db-1 -- redis-cli -h db-0.<<service>> ping]
    marks: [PONG]
  conditions:
    - { object: service/<<service>>, field: spec.clusterIP, equals: None }
    - { command: kubectl exec db-0 -- redis-cli -h db-1.<<service>> ping, contains: PONG }
  right:
    [
      { "name: db": "name: <<service>>" },
      { "name: db": 'name: "<<service>>"' },
      { "name: db": "name: <<service>>", "port: 6379": "{ name: redis, port: 6379, protocol: TCP }" },
    ]
  wrong: [{ "app: db": "app: <<service>>" }, { "clusterIP: None": "type: ClusterIP" }]
