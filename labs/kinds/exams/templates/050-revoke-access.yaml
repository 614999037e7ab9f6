covers: { cka: architecture/rbac, ckad: environment/access, cks: hardening/rbac }
chapter: access
variables:
  k: kubectl -n <<namespace>>
  accounts:
    - { excess: builder, plain: monitor }
    - { excess: monitor, plain: tester }
    - { excess: tester, plain: builder }
  kind:
    - { plural: nodes, group: "" }
    - { plural: persistentvolumes, group: "" }
    - { plural: storageclasses, group: storage.k8s.io }
  as: <<k>> auth can-i --as=system:serviceaccount:<<namespace>>
setUp:
  - for name in builder monitor tester <<app>>; do <<k>> create serviceaccount $name; done
  - <<k>> create role base --verb=get,list --resource=pods
  - <<k>> create role runtime --verb=get --resource=configmaps,secrets
  - <<k>> create rolebinding base --role=base --serviceaccount=<<namespace>>:{builder,monitor,tester}
  - <<k>> create rolebinding runtime --role=runtime --serviceaccount=<<namespace>>:{<<app>>,<<accounts.excess>>}
durationSeconds: 1
checks:
  - id: found
    conditions: [{ command: cat /opt/answers/account.txt, matches: '^(\S+[:/])?<<accounts.excess>>$' }]
  - id: revoked
    points: 2
    conditions: [{ command: "<<as>>:<<accounts.excess>> get secrets", matches: ^no }]
  - id: granted
    points: 2
    conditions:
      - { command: kubectl auth can-i --as=anyone --as-group=<<other>>-team list <<kind.plural>> -A }
      - permissions:
          of: [Group <<other>>-team]
          only: [{ verbs: [list], groups: [<<kind.group>>], resources: [<<kind.plural>>] }]
  - id: kept
    guard: true
    conditions:
      - { each: [secrets, configmaps], command: "<<as>>:<<app>> get <id>" }
      - { command: "<<as>>:<<accounts.excess>> get configmaps" }
      - { each: [builder, monitor, tester], command: "<<as>>:<id> list pods" }
solution: |
  <<k>> get rolebindings -o wide
  <<k>> describe roles
  echo <<accounts.excess>> > /opt/answers/account.txt
  <<k>> delete rolebinding runtime
  <<k>> create rolebinding runtime --role=runtime --serviceaccount=<<namespace>>:<<app>>
  <<k>> create role settings --verb=get --resource=configmaps
  <<k>> create rolebinding settings --role=settings --serviceaccount=<<namespace>>:<<accounts.excess>>
  kubectl create clusterrole <<other>>-team --verb=list --resource=<<kind.plural>>
  kubectl create clusterrolebinding <<other>>-team --clusterrole=<<other>>-team --group=<<other>>-team
right:
  role-divided:
    replace:
      <<k>> delete rolebinding runtime: <<k>> delete role runtime; <<k>> create role runtime --verb=get --resource=configmaps
      create rolebinding runtime --role=runtime: create role keys --verb=get --resource=secrets; <<k>> create rolebinding keys --role=keys
wrong:
  binding-deleted: { script: <<k>> delete rolebinding runtime, fails: kept }
  bound-in-a-namespace: { replace: { kubectl create clusterrolebinding: <<k>> create rolebinding }, fails: granted }
