version: 1
area: scheduling
chapter: scheduler
symptom: outage
touches: [nodes, db, api, web, cache, worker, entry]
variables:
  batch: [reports, forecasting, backfill]
change:
  - kubectl create priorityclass urgent --value=100000
  - |-
    kubectl create -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: <<batch>>
      labels: { team: research }
    spec:
      selector: { matchLabels: { app: <<batch>> } }
      template:
        metadata: { labels: { app: <<batch>> } }
        spec:
          priorityClassName: urgent
          nodeSelector: { kubernetes.io/hostname: <<node.db>> }
          containers: [{ name: job, image: workbook.example/worker:1.8.2, resources: { requests: { cpu: 3780m } } }]
    EOF
diagnosis:
  - { run: kubectl -n <<ns>> events --for pod/<<db>>-0 | tail -4, shows: Preempted|Insufficient cpu }
  - { run: "kubectl describe node <<node.db>> | grep -A 8 Non-terminated", shows: <<batch>> }
  - { run: kubectl describe deployment <<batch>> | grep Priority, shows: urgent }
solution:
  - kubectl scale deployment/<<batch>> --replicas=0
right:
  higher-priority:
    - kubectl create priorityclass production --value=1000000
    - kubectl -n <<ns>> patch statefulset <<db>> -p '{"spec":{"template":{"spec":{"priorityClassName":"production"}}}}'
    - kubectl -n <<ns>> delete pod <<db>>-0
completedWhen: { object: statefulset/<<db>>, cel: has(object.spec.template.spec.priorityClassName) }
wrong:
  same-priority:
    commands:
      - kubectl -n <<ns>> patch statefulset <<db>> -p '{"spec":{"template":{"spec":{"priorityClassName":"urgent"}}}}'
      - kubectl -n <<ns>> delete pod <<db>>-0
    fails: restored
    when: { object: statefulset/<<db>>, field: spec.template.spec.priorityClassName, equals: urgent }
