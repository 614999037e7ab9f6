covers: { cka: architecture/rbac, ckad: environment/access, cks: hardening/rbac }
chapter: access
variables:
  kind:
    - { plural: deployments, group: apps }
    - { plural: statefulsets, group: apps }
    - { plural: daemonsets, group: apps }
    - { plural: jobs, group: batch }
  verb: [create, delete, patch]
  can: kubectl auth can-i -n <<namespace>> --as=system:serviceaccount:<<namespace>>:<<app>>-ci
durationSeconds: 1
checks:
  - id: account
    conditions: [{ object: serviceaccount/<<app>>-ci }]
  - id: allowed
    points: 2
    conditions:
      - { each: [get, list, <<verb>>], command: <<can>> <id> <<kind.plural>>.<<kind.group>> }
  - id: minimal
    points: 2
    conditions:
      - { command: <<can>> get <<kind.plural>>.<<kind.group>> }
      - permissions:
          only:
            - subjects: ["User system:serviceaccount:<<namespace>>:<<app>>-ci"]
              namespace: <<namespace>>
              verbs: [get, list, <<verb>>]
              groups: [<<kind.group>>]
              resources: [<<kind.plural>>]
solution: |
  kubectl -n <<namespace>> create serviceaccount <<app>>-ci
  kubectl -n <<namespace>> create role <<app>>-ci --verb=get,list,<<verb>> --resource=<<kind.plural>>
  kubectl -n <<namespace>> create rolebinding <<app>>-ci --role=<<app>>-ci --serviceaccount=<<namespace>>:<<app>>-ci
right:
  cluster-role-bound-in-the-namespace:
    replace: { "create role ": "create clusterrole ", --role=: --clusterrole= }
wrong:
  edit-role: { replace: { --role=<<app>>-ci: --clusterrole=edit }, fails: minimal }
  whole-cluster:
    replace: { "create role": "create clusterrole", --role=: --clusterrole= }
    fails: minimal
  bound-to-a-user: { replace: { "--serviceaccount=<<namespace>>:": --user= }, fails: allowed }
