version: 1
area: scheduling
chapter: maintenance
symptom: errors
touches: [db, nodes]
change:
  - kubectl drain <<node.db>> --pod-selector app=<<db>>
diagnosis:
  - { run: kubectl -n <<ns>> get pods, shows: Pending }
  - { run: kubectl -n <<ns>> events --for pod/<<db>>-0 --types=Warning, shows: were unschedulable }
  - { run: kubectl get nodes, shows: SchedulingDisabled }
solution:
  - kubectl uncordon <<node.db>>
right:
  patch: ['kubectl patch node <<node.db>> -p ''{"spec":{"unschedulable":false}}''']
wrong:
  new-claim:
    commands:
      - kubectl -n <<ns>> delete pvc data-<<db>>-0
      - kubectl -n <<ns>> delete pod <<db>>-0
    fails: data
    when:
      holds: >-
        events.exists(e, e.reason == "ObjectDeleted" && e.kind == "PersistentVolumeClaim" && e.name == "data-<<db>>-0")
  node-name:
    commands:
      - kubectl -n <<ns>> patch statefulset <<db>> -p '{"spec":{"template":{"spec":{"nodeName":"<<node.db>>"}}}}'
      - kubectl -n <<ns>> delete pod <<db>>-0
    fails: protections
    forbidden: true
    when: { object: statefulset/<<db>>, cel: has(object.spec.template.spec.nodeName) }
