schema: workbook.lab/v2
version: 2
seed: 153
answer: files
claims: [001-66, 001-67, 001-69, 001-70]
cluster: { addOns: [local-path-provisioner] }
reducedCluster:
  controllers:
    - deployment
    - replica-set
    - endpoint-slice
    - garbage-collector
    - service-account
    - node-lifecycle
    - stateful-set
    - daemon-set
    - pv-binder
editable: [orders.yaml]
settleSeconds: 60
durationSeconds: 65
idle: [control-plane/service-account-controller]

predictions:
  - id: systems
    kind: table
    rows: [nginx, zookeeper, log-reader, mysql, zabbix]
    columns:
      - { id: how, kind: choice, options: [deployment, stateful-set, daemon-set, slice, alias] }
    answer:
      nginx: { how: [deployment] }
      zookeeper: { how: [stateful-set] }
      log-reader: { how: [daemon-set] }
      mysql: { how: [slice] }
      zabbix: { how: [alias] }
  - id: survives
    kind: table
    rows: [container-disk, empty-dir, claim]
    columns:
      - { id: restart, kind: choice, options: [yes, no] }
      - { id: deletion, kind: choice, options: [yes, no] }

picture:
  view: apps
  apps:
    - name: orders
      parts:
        - kind: database
          name: PVC
          command: kubectl get pvc -o jsonpath='{.items[*].metadata.name}'
          matches: -orders-\d
checks:
  - id: systems
    points: 3
    prediction: systems
    diagnoses:
      - { cell: zookeeper/how, answer: slice, message: all-out, misconception: stateful/data-belongs-outside }
      - { cell: zookeeper/how, answer: alias, message: all-out, misconception: stateful/data-belongs-outside }
      - cell: zookeeper/how
        answer: deployment
        message: no-names
        misconception: stateful/every-pod-is-new
      - cell: mysql/how
        answer: alias
        message: alias
        misconception: stateful/external-name-takes-addresses
  - id: survives
    points: 3
    prediction: survives
    diagnoses:
      - cell: empty-dir/deletion
        answer: yes
        message: scratch
        misconception: stateful/empty-dir-keeps-data
      - cell: container-disk/restart
        answer: yes
        message: own-disk
        misconception: stateful/empty-dir-keeps-data
      - { cell: claim/deletion, answer: no, message: claim, misconception: stateful/data-belongs-outside }
  - { id: remembers, points: 2, code: true }
  - { id: own-book, points: 2, code: true }
  - { id: runs, guard: true, code: true }
prerequisites: { own-book: [remembers] }
