schema: workbook.lab/v2
seed: 283
answer: predictions
kind: fault injection
views: [pod, cluster, timeline]
claims: [003-30, 003-32, 003-33, 003-34]
simulatedOnly: answers
cluster: { workers: 1 }
reducedCluster: true
setUp:
  - kubectl apply -f shop.yaml
  - sleep 12
  - kubectl exec deploy/shop -c app -- touch /data/order

predictions:
  - id: after
    kind: table
    rows: [process, sandbox, pod]
    columns:
      - { id: uid, kind: choice, options: [same, new] }
      - { id: address, kind: choice, options: [same, new] }
      - { id: restarts, kind: choice, options: [none, one, both] }
      - { id: files, kind: choice, options: [kept, lost] }

runs:
  - each:
      process: ssh worker-1 'kill -9 $(pidof nginx)'
      sandbox: ssh worker-1 'crictl stopp $(crictl pods -q --name shop)'
      pod: kubectl delete pod -l app=shop
    steps:
      - &list kubectl get pods -o 'custom-columns=NAME:.metadata.name,UID:.metadata.uid,IP:.status.podIP,RESTARTS:.status.containerStatuses[*].restartCount'
      - { show: kubectl exec deploy/shop -c app -- ls /data }
      - <<value>>
      - sleep 15
      - *list
      - observe: after/<<id>>/uid
        cel: 'stdout.find("\\S{36}") == results[0].stdout.find("\\S{36}") ? "same" : "new"'
      - observe: after/<<id>>/address
        cel: 'stdout.find("10\\.\\S+") == results[0].stdout.find("10\\.\\S+") ? "same" : "new"'
      - observe: after/<<id>>/restarts
        cel: '["none", "one", "both"][size(stdout.find("\\S+$").split(",").filter(count, count != "0"))]'
      - kubectl exec deploy/shop -c app -- ls /data
      - observe: after/<<id>>/files
        cel: 'stdout == "order" ? "kept" : "lost"'

checks:
  - id: uid
    points: 2
    prediction: after
    columns: [uid]
    diagnoses:
      - cell: sandbox/uid
        answer: new
        message: sandbox-is-pod
        misconception: container-to-container/sandbox-is-pod
  - id: address
    points: 2
    prediction: after
    columns: [address]
    diagnoses:
      - { cell: process/address, answer: new, message: crash, misconception: pods/crash-changes-the-ip }
      - cell: sandbox/address
        answer: same
        message: object
        misconception: container-to-container/address-of-object
  - { id: restarts, points: 2, prediction: after, columns: [restarts] }
  - id: files
    points: 2
    prediction: after
    columns: [files]
    diagnoses:
      - cell: process/files
        answer: lost
        message: crash
        misconception: container-to-container/files-die-with-container
      - cell: sandbox/files
        answer: lost
        message: sandbox
        misconception: container-to-container/files-die-with-container
