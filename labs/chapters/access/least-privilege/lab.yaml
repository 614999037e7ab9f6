schema: workbook.lab/v2
version: 3
seed: 422
answer: commands
editable: [access.yaml]
setUp:
  - kubectl create namespace shop
  - kubectl create deployment web --image=nginx:1.27 -n shop
  - sleep 45
durationSeconds: 60

picture:
  view: trials
  gate: RBAC
  trials:
    - request: kubectl auth can-i get deployments -n shop --as=system:serviceaccount:shop:reporter
    - request: kubectl auth can-i list deployments -n shop --as=system:serviceaccount:shop:reporter
    - { request: "kubectl auth can-i delete deployments -n shop --as=system:serviceaccount:shop:reporter", fails: true }
    - { request: "kubectl auth can-i get secrets -n shop --as=system:serviceaccount:shop:reporter", fails: true }
    - {
        request: "kubectl auth can-i list deployments -n default --as=system:serviceaccount:shop:reporter",
        fails: true,
      }
    - spare: true
      permissions:
        of: [User system:serviceaccount:shop:reporter]
        only: [{ namespace: shop, verbs: [get, list], resources: [deployments] }]

checks:
  - id: account
    points: 2
    conditions:
      - { object: serviceaccount/reporter, namespace: shop, field: metadata.name, equals: reporter }
  - id: reads
    points: 2
    conditions:
      - message: reads/list
        command: kubectl auth can-i list deployments.apps -n shop --as=system:serviceaccount:shop:reporter
        matches: ^yes$
      - message: reads/get
        command: kubectl auth can-i get deployments.apps -n shop --as=system:serviceaccount:shop:reporter
        matches: ^yes$
  - id: minimal
    guard: true
    critical: true
    conditions:
      - permissions:
          only:
            - subjects:
                - User system:serviceaccount:shop:reporter
              namespace: shop
              verbs: [get, list]
              groups: [apps, extensions, ""]
              resources: [deployments]
  - { id: others, scope: true, critical: true }

replies:
  milestones:
    - check: reads
      message: role
      objects: roles
      namespace: shop
      cel: objects.exists(o, o.rules.exists(r, r.apiGroups == ["apps"] && r.resources == ["deployments"] && "list" in r.verbs && r.verbs.all(v, v in ["get", "list"])))
