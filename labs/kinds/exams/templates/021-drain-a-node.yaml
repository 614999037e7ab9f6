covers: { cka: architecture/lifecycle }
chapter: maintenance
variables:
  nodes:
    - { old: worker-1, new: worker-2 }
    - { old: worker-2, new: worker-1 }
  k: kubectl -n <<namespace>>
cluster: { workers: 2 }
setUp:
  - kubectl cordon <<nodes.new>>
  - <<k>> create deployment <<app>> --image=nginx:1.27 --replicas=2
  - <<k>> create poddisruptionbudget <<app>> --selector=app=<<app>> --min-available=1
  - |-
    <<k>> apply -f - <<'EOF'
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: { name: agent }
    spec:
      selector: { matchLabels: { app: agent } }
      template:
        metadata: { labels: { app: agent } }
        spec:
          containers: [{ name: agent, image: "nginx:1.27" }]
    EOF
  - sleep 4
mayChange: [Node worker-*]
durationSeconds: 10
checks:
  - id: returned
    conditions:
      - { object: node/<<nodes.new>>, phrase: cordoned, cel: "!object.spec.?unschedulable.orValue(false)" }
  - id: drained
    points: 3
    conditions:
      - { object: node/<<nodes.old>>, field: spec.unschedulable, equals: true }
      - objects: pods
        selector: { app: <<app>> }
        phrase: nodes
        cel: size(objects) == 2 && objects.all(p, p.spec.?nodeName.orValue("") == "<<nodes.new>>")
        observed: objects.map(p, p.spec.?nodeName.orValue(p.status.phase)).join(", ")
solution: |
  kubectl uncordon <<nodes.new>>
  kubectl drain <<nodes.old>> --ignore-daemonsets
right:
  with-more-options: { replace: { --ignore-daemonsets: --ignore-daemonsets --force --delete-emptydir-data } }
wrong:
  only-cordoned: { replace: { drain <<nodes.old>> --ignore-daemonsets: cordon <<nodes.old>> }, fails: drained }
  budget-deleted: { append: <<k>> delete pdb <<app>>, fails: scope, message: out-of-scope }
