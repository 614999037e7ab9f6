version: 1
area: rbac
chapter: access
symptom: errors
touches: [rbac]
change:
  - >-
    kubectl -n <<ns>> patch role settings-reader --type=json
    -p '[{"op":"add","path":"/rules/0/resourceNames","value":["<<api>>-config"]}]'
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=2 --ignore-errors, shows: is forbidden }
  - { run: kubectl -n <<ns>> describe role settings-reader, shows: <<api>>-config }
solution:
  - >-
    kubectl -n <<ns>> patch role settings-reader --type=json
    -p '[{"op":"replace","path":"/rules/0/resourceNames","value":["<<api>>-settings"]}]'
right:
  second-role:
    - kubectl -n <<ns>> create role read-config --verb=get,list,watch --resource=configmaps
    - kubectl -n <<ns>> create rolebinding read-config --role=read-config --serviceaccount=<<ns>>:<<api>>
wrong:
  built-in-role:
    commands: [kubectl -n <<ns>> create rolebinding api-edit --clusterrole=edit --serviceaccount=<<ns>>:<<api>>]
    fails: protections
    loses: permissions
    when: { objects: rolebindings, cel: 'objects.exists(b, b.roleRef.name in ["view", "edit", "admin"])' }
