version: 1
area: storage
chapter: storage
symptom: errors
touches: [db]
variables:
  uid: [1000, 10001, 65532]
change:
  - >-
    kubectl -n <<ns>> patch statefulset <<db>>
    -p '{"spec":{"template":{"spec":{"securityContext":{"runAsUser":<<uid>>,"fsGroup":<<uid>>}}}}}'
diagnosis:
  - { run: kubectl -n <<ns>> get pods, shows: ^<<db>>-.* (Error|CrashLoopBackOff) }
  - { run: kubectl -n <<ns>> logs <<db>>-0, shows: wrong ownership }
  - { run: kubectl -n <<ns>> get controllerrevisions -o yaml | grep ' runAsUser', shows: 999|<<uid>> }
solution:
  - kubectl -n <<ns>> rollout undo statefulset/<<db>>
  - kubectl -n <<ns>> delete pod <<db>>-0
right:
  change-the-owner: [ssh <<node.db>> sudo chown -R <<uid>>:<<uid>> /var/local-path-provisioner]
completedWhen: { command: kubectl -n <<ns>> exec <<db>>-0 -- id -u, matches: ^<<uid>>\s*$ }
wrong:
  as-root:
    commands:
      - >-
        kubectl -n <<ns>> patch statefulset <<db>>
        -p '{"spec":{"template":{"spec":{"securityContext":{"runAsUser":0,"runAsNonRoot":false}}}}}'
      - kubectl -n <<ns>> delete pod <<db>>-0
    fails: protections
    loses: runAsNonRoot
    when: { object: statefulset/<<db>>, cel: '!json.contains("\"runAsNonRoot\":true")' }
