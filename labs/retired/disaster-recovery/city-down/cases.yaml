right:
  switched-over:
    says: the other context made the current one
    commands:
      - kubectl config use-context kubernetes-admin@city-b
      - kubectl apply -f shop.yaml
  by-hand:
    says: the objects made by commands
    commands:
      - kubectl --context kubernetes-admin@city-b create deployment shop --image=workbook.example/web-app:1.0 --replicas=2 --port=8080
      - kubectl --context kubernetes-admin@city-b expose deployment shop --port=80 --target-port=8080
  spare-replica:
    says: a third replica
    edits:
      commands.sh: |
        +kubectl --context kubernetes-admin@city-b scale deployment shop --replicas=3
  in-seconds: { says: the same times in other units, answers: { lost: 8, down: "240" } }

wrong:
  not-prepared: { says: city B stays empty, commands: [], fails: served, message: served/nothing-there }
  wrong-city:
    says: applied where kubectl happens to look
    commands: [kubectl apply -f shop.yaml]
    fails: served
    message: served/nothing-there
  only-pods:
    says: the Deployment without its Service
    commands:
      - kubectl --context kubernetes-admin@city-b create deployment shop --image=workbook.example/web-app:1.0
    fails: served
    message: served/only-pods
  other-selector:
    says: a Service that selects nobody
    edits:
      commands.sh: |
        +kubectl --context kubernetes-admin@city-b set selector service shop app=store
    fails: served
  promote-first:
    says: the data first
    answers: { runbook: [promote, fence, switch] }
    fails: runbook
    message: runbook/split
  fence-last:
    says: the fence when there is time for it
    answers: { runbook: [promote, switch, fence] }
    fails: runbook
    message: runbook/split
  customers-first:
    answers: { runbook: [fence, switch, promote] }
    fails: runbook
    message: runbook/read-only
  nothing-lost:
    says: there is a copy, so nothing is lost
    answers: { lost: "0" }
    fails: lost
    message: lost/nothing
  minutes-lost: { says: orders are lost until the switch, answers: { lost: 3 min }, fails: lost }
  without-dns:
    says: the switch is the end
    answers: { down: "180" }
    fails: down
    message: down/at-the-switch
  only-dns: { says: only DNS counts, answers: { down: 60 s }, fails: down }
  same-number:
    says: both are the same
    answers: { down: 8 s }
    fails: down
    message: down/same-as-lost
  half-a-standby:
    says: runs one replica in city B
    edits:
      commands.sh: |
        +kubectl --context kubernetes-admin@city-b scale deployment shop --replicas=1
    fails: served
    message: served/other
  slow-start:
    says: starts the Pods only during the drill
    commands:
      - "sed 's/^      containers:/      initContainers: [{ name: wait, image: busybox, command: [sleep, \"90\"] }]\\n&/' shop.yaml | kubectl --context kubernetes-admin@city-b apply -f -"
    fails: served
    message: served/late

standard: [answers]

harmless:
  both-cities:
    says: applied in both cities
    commands:
      - kubectl apply -f shop.yaml
      - kubectl --context kubernetes-admin@city-b apply -f shop.yaml
  looked-around:
    says: other commands between
    commands:
      - kubectl config get-contexts
      - kubectl --context kubernetes-admin@city-b get nodes
      - kubectl --context kubernetes-admin@city-b apply -f shop.yaml
      - kubectl --context kubernetes-admin@city-b get pods

blind:
  right:
    - says: Applies shop.yaml with --context
      edits:
        commands.sh: |
          +kubectl --context kubernetes-admin@city-b rollout status deployment/shop
    - says: Switches to city B, creates the objects and stays in that context
      commands:
        - kubectl config use-context kubernetes-admin@city-b
        - kubectl create -f shop.yaml
        - kubectl wait --for=condition=Available deployment/shop --timeout=120s
        - kubectl get pods,services
    - says: Applies the manifest with the context of city B
      edits:
        commands.sh: |
          +kubectl --context kubernetes-admin@city-b rollout status deployment/shop
    - says: Switches the context for good and applies the manifest on the server side from standard input
      commands:
        - kubectl config use-context kubernetes-admin@city-b
        - cat shop.yaml | kubectl apply --server-side -f -
        - kubectl label deployment shop site=standby
        - kubectl wait --for=condition=Available deployment/shop --timeout=120s
        - sleep 10
  wrong:
    - says: Applies the file to city A, although it must be deployed to city B
      commands: [kubectl apply -f shop.yaml, sleep 30]
    - says: Scales the standby to zero, although its Pods must run before the drill
      edits:
        commands.sh: |
          +kubectl --context kubernetes-admin@city-b scale deployment shop --replicas=0
          +sleep 30
    - says: Points the Service in city B at no Pods, although the Service of shop.yaml must work before the drill
      edits:
        commands.sh: |
          +kubectl --context kubernetes-admin@city-b patch service shop -p '{"spec":{"selector":{"app":"standby"}}}'
          +sleep 30
    - says: Points the Service in city B at the wrong target port, so it is not the working Service of shop.yaml
      commands:
        - "sed 's/targetPort: 8080/targetPort: 80/' shop.yaml | kubectl --context kubernetes-admin@city-b apply -f -"
        - kubectl --context kubernetes-admin@city-b rollout status deployment/shop
    - says: Runs only one of the two Pods in city B
      edits:
        commands.sh: |
          +kubectl --context kubernetes-admin@city-b scale deployment shop --replicas=1
          +kubectl --context kubernetes-admin@city-b rollout status deployment/shop
    - says: Publishes the Service in city B on port 8080 instead of port 80 as in shop.yaml
      commands:
        - "sed 's/port: 80,/port: 8080,/' shop.yaml | kubectl --context kubernetes-admin@city-b apply -f -"
        - kubectl --context kubernetes-admin@city-b rollout status deployment/shop
evidence:
  runbook: { source: "https://github.com/postgres/postgres/blob/00c5f55061df/doc/src/sgml/high-availability.sgml" }
  lost: { source: "https://github.com/postgres/postgres/blob/00c5f55061df/doc/src/sgml/high-availability.sgml" }
  down: { arithmetic: "Three steps of a minute, and a TTL of a minute." }
