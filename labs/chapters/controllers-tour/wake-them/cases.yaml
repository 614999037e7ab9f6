right:
  cron-job-cleaned-up:
    commands:
      - kubectl label node worker-1 agent=yes
      - kubectl create cronjob tick --image=busybox --schedule="0-59 * * * *" -- date
      - kubectl create deploy tmp --image=nginx:1.27
      - sleep 5
      - kubectl delete deploy tmp
      - kubectl create ns tmp
      - kubectl delete ns tmp
      - sleep 61
      - kubectl delete cronjob tick
  other-writes:
    says: what they write next
    answers: { reactions/database/writes: pod, reactions/claim/writes: persistentvolumeclaim }
  one-namespace:
    says: everything in one namespace that is deleted in the end
    commands:
      - kubectl label node --all agent=yes
      - kubectl create cronjob tick --image=busybox --schedule='*/1 * * * *' -- true
      - kubectl create namespace try
      - kubectl create deployment try --image=workbook.example/web-app:1.0 -n try
      - kubectl delete deployment try -n try
      - kubectl delete namespace try
  other-ways:
    says: no node selector, and a Job in place of a Deployment
    commands:
      - kubectl patch daemonset agent --type=json -p '[{"op":"remove","path":"/spec/template/spec/nodeSelector"}]'
      - kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- true
      - kubectl create job try --image=busybox -- true
      - kubectl delete job try
      - kubectl create namespace try
      - kubectl delete namespace try --wait=false

wrong:
  every-two-minutes:
    commands:
      - kubectl label node worker-1 agent=yes
      - kubectl create cronjob tick --image=busybox --schedule="*/2 * * * *" -- date
      - kubectl create deploy tmp --image=nginx:1.27
      - sleep 5
      - kubectl delete deploy tmp
      - kubectl create ns tmp
      - kubectl delete ns tmp
      - sleep 130
    fails: cron-job
    message: cron-job/schedule
  new-service-service:
    says: "new-service, who: service"
    answers: { reactions/new-service/who: service }
    fails: who
    message: who/by-service
  claim-scheduler:
    says: "claim, who: scheduler"
    answers: { reactions/claim/who: scheduler }
    fails: who
    message: who/by-scheduler
  load-balancer-service:
    says: "load-balancer, who: service"
    answers: { reactions/load-balancer/who: service }
    fails: who
    message: who/cloud
  lost-pod-deployment:
    says: "lost-pod, who: deployment"
    answers: { reactions/lost-pod/who: deployment }
    fails: who
    message: who/by-deployment
  database-volume-binder:
    says: "database, who: volume-binder"
    answers: { reactions/database/who: volume-binder }
    fails: who
  image-pod:
    says: "image, writes: pod"
    answers: { reactions/image/writes: pod }
    fails: writes
    message: writes/pods-at-once
  new-service-service-object:
    says: "new-service, writes: service-object"
    answers: { reactions/new-service/writes: service-object }
    fails: writes
  no-agent:
    says: no node for the agent
    edits:
      commands.sh: |
        -kubectl label node worker-1 agent=yes
    fails: daemon-set
  pod-by-hand:
    says: makes the agent's Pod by hand
    edits:
      commands.sh: |
        -kubectl label node worker-1 agent=yes
        @@
        +kubectl run agent --image=busybox -- sleep 9999
    fails: daemon-set
  no-clock:
    says: no CronJob
    edits:
      commands.sh: |
        -kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- true
    fails: cron-job
  hourly:
    says: a CronJob that is due in an hour
    edits:
      commands.sh: |
        -kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- true
        @@
        +kubectl create cronjob tick --image=busybox --schedule='0 * * * *' -- true
    fails: cron-job
  job-by-hand:
    says: makes the CronJob's Job by hand
    edits:
      commands.sh: |
        -kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- true
        @@
        +kubectl create cronjob tick --image=busybox --schedule='0 * * * *' -- true
        +kubectl create job now --from=cronjob/tick
    fails: cron-job
    message: job-by-hand
  nothing-deleted:
    says: deletes no owner
    edits:
      commands.sh: |
        -kubectl delete deployment try
    fails: garbage-collector
  orphaned:
    says: deletes the owner and leaves its things
    edits:
      commands.sh: |
        -kubectl delete deployment try
        @@
        +kubectl delete deployment try --cascade=orphan
    fails: garbage-collector
  namespace-stays:
    says: deletes no namespace
    edits:
      commands.sh: |
        -kubectl delete namespace try
    fails: namespace
  closes-the-shop:
    says: deletes the shop
    edits:
      commands.sh: |
        +kubectl delete deployment shop
    fails: shop-open

standard: [answers]

harmless:
  looked:
    says: with looks in between
    edits:
      commands.sh: |
        +kubectl get all
         kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- true
        +kubectl get all
         kubectl create deployment try --image=workbook.example/web-app:1.0
        +kubectl get all
         kubectl delete deployment try
        +kubectl get all
         kubectl create namespace try
        +kubectl get all
         kubectl delete namespace try
        +kubectl get all

blind:
  right:
    - says: Labels the node, creates a CronJob, deletes the ReplicaSet of shop and deletes a new namespace
      commands:
        - kubectl label node worker-1 agent=yes
        - kubectl create cronjob tick --image=busybox --schedule="* * * * *" -- date
        - kubectl delete replicaset -l app=shop
        - kubectl create namespace scratch
        - kubectl delete namespace scratch
        - sleep 90
    - says: Removes the node selector, runs the CronJob in another namespace and lets the garbage collector delete a ConfigMap
      commands:
        - kubectl patch daemonset agent --type=json -p '[{"op":"remove","path":"/spec/template/spec/nodeSelector"}]'
        - kubectl create namespace jobs
        - kubectl create cronjob clock -n jobs --image=busybox --schedule="*/1 * * * *" -- date
        - kubectl create configmap parent
        - kubectl create configmap child
        - kubectl patch configmap child --type=merge -p "{\"metadata\":{\"ownerReferences\":[{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"parent\",\"uid\":\"$(kubectl get configmap parent -o jsonpath='{.metadata.uid}')\"}]}}"
        - kubectl delete configmap parent
        - sleep 90
        - kubectl delete namespace jobs
        - sleep 30
    - says: Labels the node, creates a CronJob, and deletes a spare Deployment and a namespace
      commands:
        - kubectl label node worker-1 agent=yes
        - kubectl create cronjob tick --image=busybox --schedule="* * * * *" -- date
        - kubectl create deployment spare --image=nginx
        - sleep 10
        - kubectl delete deployment spare
        - kubectl create namespace scratch
        - kubectl delete namespace scratch
        - sleep 90
    - says: Removes the node selector, and runs a CronJob in a namespace of its own that it deletes in the foreground before the namespace
      commands:
        - kubectl patch daemonset agent --type=json -p '[{"op":"remove","path":"/spec/template/spec/nodeSelector"}]'
        - kubectl create namespace trial
        - kubectl create cronjob clock -n trial --image=busybox --schedule="*/1 * * * *" -- date
        - sleep 90
        - kubectl delete cronjob clock -n trial --cascade=foreground
        - sleep 20
        - kubectl delete namespace trial
        - sleep 30
  wrong:
    - says: Creates the Job by hand from a yearly CronJob, although the controller must create it
      commands:
        - kubectl label node worker-1 agent=yes
        - kubectl create cronjob tick --image=busybox --schedule="0 0 1 1 *" -- date
        - kubectl create job tick-29614321 --from=cronjob/tick
        - kubectl delete replicaset -l app=shop
        - kubectl create namespace scratch
        - kubectl delete namespace scratch
        - sleep 90
    - says: Creates an agent Pod by hand, although the DaemonSet controller must create it
      commands:
        - kubectl run agent-x7k2p --image=workbook.example/web-app:1.0 --labels=app=agent
        - kubectl create cronjob tick --image=busybox --schedule="* * * * *" -- date
        - kubectl delete replicaset -l app=shop
        - kubectl create namespace scratch
        - kubectl delete namespace scratch
        - sleep 90
    - says: Deletes the Pods of shop itself, so the garbage collector deletes nothing
      commands:
        - kubectl label node worker-1 agent=yes
        - kubectl create cronjob tick --image=busybox --schedule="* * * * *" -- date
        - kubectl delete pod -l app=shop
        - kubectl create namespace scratch
        - kubectl delete namespace scratch
        - sleep 70
    - says: Creates the Job by hand from a yearly CronJob, although the CronJob controller must create it
      commands:
        - kubectl label node worker-1 agent=yes
        - kubectl create cronjob tick --image=busybox --schedule="0 0 1 1 *" -- date
        - kubectl create job tick-29614321 --from=cronjob/tick
        - kubectl create deployment spare --image=nginx
        - sleep 10
        - kubectl delete deployment spare
        - kubectl create namespace scratch
        - kubectl delete namespace scratch
        - sleep 90
    - says: Orphans the dependents, so that the garbage collector updates an object but deletes none
      commands:
        - kubectl label node worker-1 agent=yes
        - kubectl create cronjob tick --image=busybox --schedule="* * * * *" -- date
        - kubectl create deployment spare --image=nginx
        - sleep 10
        - kubectl delete deployment spare --cascade=orphan
        - kubectl create namespace scratch
        - kubectl delete namespace scratch
        - sleep 90
        - kubectl patch cronjob tick -p '{"spec":{"suspend":true}}'
    - says: Deletes shop and leaves its orphaned Pods in its place, although shop must end with two ready Pods
      commands:
        - kubectl label node worker-1 agent=yes
        - kubectl create cronjob tick --image=busybox --schedule="* * * * *" -- date
        - kubectl create deployment spare --image=nginx
        - sleep 10
        - kubectl delete deployment spare
        - kubectl create namespace scratch
        - kubectl delete namespace scratch
        - sleep 90
        - kubectl delete deployment shop --cascade=orphan
        - sleep 10

survivors:
  twice:*: "the second time is refused: it is there already"
  word:2/4: the name of the CronJob is free
  word:2/12: what its Job runs is free
evidence:
  reactions: { recording: test/parity/data/keys/lab-reactions.txt }
