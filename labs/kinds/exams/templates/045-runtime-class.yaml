covers: { cka: architecture/interfaces, cks: microservices/isolation }
chapter: isolation
movedTo: containers
variables:
  k: kubectl -n <<namespace>>
  node: [worker-1, worker-2]
  handler: [kata, gvisor]
  class: [sandboxed, isolated, untrusted]
cluster:
  workers: 2
  nodes: { <<node>>: { runtimeHandlers: [<<handler>>], labels: { sandbox: <<handler>> } } }
setUp:
  - <<k>> create deployment <<app>> --image=nginx:1.27 --replicas=2
  - sleep 3
durationSeconds: 15
checks:
  - id: class
    conditions: [{ object: runtimeclass/<<class>>, field: handler, equals: <<handler>> }]
  - id: scheduling
    conditions: [{ object: runtimeclass/<<class>>, field: scheduling.nodeSelector.sandbox, equals: <<handler>> }]
  - id: used
    points: 2
    conditions:
      - { object: deployment/<<app>>, field: spec.template.spec.runtimeClassName, equals: <<class>> }
      - { command: <<k>> rollout status deployment/<<app>> --watch=false, contains: successfully rolled out }
      - { object: deployment/<<app>>, field: status.readyReplicas, equals: 2 }
solution: |
  kubectl apply -f - <<'EOF'
  apiVersion: node.k8s.io/v1
  kind: RuntimeClass
  metadata: { name: <<class>> }
  handler: <<handler>>
  scheduling:
    nodeSelector: { sandbox: <<handler>> }
  EOF
  <<k>> patch deployment <<app>> -p '{"spec":{"template":{"spec":{"runtimeClassName":"<<class>>"}}}}'
right:
  selector-in-both: { replace: { '{"runtime': '{"nodeSelector":{"sandbox":"<<handler>>"},"runtime' } }
wrong:
  handler-as-the-class: { replace: { '"<<class>>"': '"<<handler>>"' }, fails: used }
  any-node: { replace: { "sandbox: <<handler>>": "" }, fails: scheduling }
