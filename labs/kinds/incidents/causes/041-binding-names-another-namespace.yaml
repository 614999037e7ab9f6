version: 1
area: rbac
chapter: access
symptom: errors
touches: [rbac]
variables:
  other: [staging, dev, default]
change:
  - >-
    kubectl -n <<ns>> patch rolebinding <<api>>-settings-reader --type=json
    -p '[{"op":"replace","path":"/subjects/0/namespace","value":"<<other>>"}]'
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=2 --ignore-errors, shows: is forbidden }
  - { run: kubectl -n <<ns>> get rolebindings -o wide, shows: <<other>>/<<api>> }
solution:
  - >-
    kubectl -n <<ns>> patch rolebinding <<api>>-settings-reader --type=json
    -p '[{"op":"replace","path":"/subjects/0/namespace","value":"<<ns>>"}]'
right:
  second-binding:
    - kubectl -n <<ns>> create rolebinding settings --role=settings-reader --serviceaccount=<<ns>>:<<api>>
wrong:
  all-accounts:
    commands: [kubectl -n <<ns>> create rolebinding settings --role=settings-reader --group=system:serviceaccounts]
    fails: protections
    loses: permissions
    forbidden: true
    when: { objects: rolebindings, cel: 'objects.exists(b, b.?subjects.orValue([]).exists(s, s.kind == "Group"))' }
