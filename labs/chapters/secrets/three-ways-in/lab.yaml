schema: workbook.lab/v2
version: 2
answer: commands
cluster: { workers: 1 }
setUp:
  - kubectl create namespace shop
  - kubectl create namespace reports
  - kubectl create secret generic db -n shop --from-literal=password=marmalade
  - kubectl create secret generic license -n shop --from-literal=seats=40
  - kubectl create deployment shop -n shop --image=nginx:1.27
  - kubectl set env deployment shop -n shop --from=secret/db
  - kubectl create role support -n shop --verb=get,list,create --resource=pods/log,pods/exec
  - >-
    kubectl patch role support -n shop -p '{"rules":[{"apiGroups":[""],"resources":["pods","pods/log"],"verbs":["get","list"]},
    {"apiGroups":[""],"resources":["pods/exec"],"verbs":["get","create"]}]}'
  - kubectl create rolebinding support -n shop --role=support --user=dana
  - kubectl create role license -n shop --verb=get --resource=secrets --resource-name=license
  - kubectl create rolebinding license -n shop --role=license --user=licensing
  - kubectl create role discovery -n shop --verb=list,watch --resource=configmaps,secrets
  - kubectl create rolebinding discovery -n shop --role=discovery --user=licensing
  - kubectl create clusterrole job-runner --verb=create,get --resource=jobs
  - kubectl create clusterrolebinding job-runner --clusterrole=job-runner --user=ci
  - sleep 15
mayChange: [Role shop/*, RoleBinding shop/*, ClusterRole job-runner, ClusterRoleBinding job-runner]

picture:
  view: trials
  gate: RBAC
  trials:
    - { request: kubectl auth can-i list secrets -n shop --as=licensing, label: Secret db, fails: true }
    - { request: kubectl auth can-i watch secrets -n shop --as=licensing, label: watch db, fails: true, spare: true }
    - { request: kubectl auth can-i create pods --subresource=exec -n shop --as=dana, label: Secret db, fails: true }
    - { request: kubectl auth can-i create jobs -n shop --as=ci, label: Secret db, fails: true }
    - { request: kubectl auth can-i create jobs -n kube-system --as=ci, fails: true, spare: true }
    - { request: kubectl auth can-i create jobs -n reports --as=ci }
    - { request: kubectl auth can-i list pods -n shop --as=dana }
    - { request: kubectl auth can-i get secrets/license -n shop --as=licensing, label: get license }
  facts:
    list:
      source: [selfsubjectrulesreviews, roles]
      value: secrets*list
      look: kubectl auth can-i --list -n shop --as=licensing
      hides: [trial 1]
    exec:
      source: [selfsubjectrulesreviews, roles]
      value: pods/exec
      look: kubectl auth can-i --list -n shop --as=dana
      hides: [trial 3]
    jobs:
      source: [selfsubjectrulesreviews, clusterrolebindings]
      value: [jobs*create, job-runner]
      look: kubectl auth can-i --list -n shop --as=ci
      hides: [trial 4]

checks:
  - id: read
    conditions:
      # These requests have names, because a rule with resourceNames allows no others.
      - command: >-
          for user in dana licensing ci; do for action in 'get secrets/db' 'list secrets/db' 'watch secrets/db'; do
          if kubectl auth can-i -q $action -n shop --as=$user; then echo "$user: $action"; fi; done; done
        cel: stdout == ""
        observed: stdout
      # Here and in `exec`, a condition of `work` keeps the step open while its user is locked out.
      - { message: work/licensing, command: kubectl get secret license -n shop --as=licensing }
  - id: exec
    conditions:
      - command: >-
          pod=$(kubectl get pods -n shop -o name | head -1); for user in dana licensing ci; do
          if kubectl auth can-i -q create $pod --subresource=exec -n shop --as=$user; then echo "$user: create pods/exec"; fi; done
        cel: stdout == ""
        observed: stdout
      - message: work/dana
        command: kubectl logs -n shop --as=dana $(kubectl get pods -n shop -o name --as=dana | head -1)
  - id: workloads
    conditions:
      - command: >-
          for user in dana licensing ci; do for action in 'create pods' 'create jobs' 'patch deployments'; do
          if kubectl auth can-i -q $action -n shop --as=$user; then echo "$user: $action"; fi; done; done
        cel: stdout == ""
        observed: stdout
      - { message: workloads/system, command: kubectl auth can-i create jobs -n kube-system --as=ci, matches: ^no }
  - id: work
    guard: true
    critical: true
    conditions:
      - message: work/dana
        command: kubectl logs -n shop --as=dana $(kubectl get pods -n shop -o name --as=dana | head -1)
      - { message: work/licensing, command: kubectl get secret license -n shop --as=licensing }
      - {
          message: work/ci,
          command: "kubectl create job trial -n reports --image=busybox:1.37 --as=ci --dry-run=server",
        }
  - id: nothing-new
    guard: true
    critical: true
    conditions:
      - permissions:
          only:
            - {
                subjects: [User dana],
                namespace: shop,
                verbs: [get, list, watch],
                groups: [""],
                resources: [pods, pods/log],
              }
            - { subjects: [User dana], namespace: shop, verbs: [get, create], groups: [""], resources: [pods/exec] }
            - {
                subjects: [User licensing],
                namespace: shop,
                verbs: [get, list, watch],
                groups: [""],
                resources: [configmaps, secrets],
              }
            - { subjects: [User ci], verbs: [get, create], groups: [batch], resources: [jobs] }

replies:
  mayBreak: [work, work/dana, work/licensing]
