covers: { ckad: environment/quotas }
chapter: resources
variables:
  k: kubectl -n <<namespace>>
  request: { from: 50, to: 200, step: 50 }
  limit: { from: 128, to: 384, step: 128 }
  max: [512, 640, 768]
  pods: { from: 6, to: 15 }
  try: <<k>> run trial --image=nginx:1.27 --dry-run=server
setUp:
  - <<k>> create deployment <<app>> --image=nginx:1.27
  - sleep 3
mayChange: [Pod <<namespace>>/*]
durationSeconds: 10
checks:
  - id: defaults
    points: 2
    conditions:
      - command: <<try>> -o jsonpath='{..requests.cpu} {..limits.memory}'
        cel: stdout.contains(" ") && quantity(stdout.split(" ")[0]).compareTo(quantity("<<request>>m")) == 0 && quantity(stdout.split(" ")[1]).compareTo(quantity("<<limit>>Mi")) == 0
  - id: maximum
    conditions:
      - objects: limitranges
        phrase: maximum
        cel: objects.exists(r, r.spec.limits.exists(l, l.type == "Container" && quantity(l.?max.?memory.orValue("0")).compareTo(quantity("<<max>>Mi")) == 0))
  - id: count
    conditions:
      - objects: resourcequotas
        phrase: quota
        cel: objects.exists(q, q.spec.hard.exists(r, r in ["pods", "count/pods"] && q.spec.hard[r] == "<<pods>>"))
  - id: applied
    conditions:
      - { object: deployment/<<app>>, field: status.readyReplicas, equals: 1 }
      - objects: pods
        selector: { app: <<app>> }
        phrase: old-pod
        cel: objects.all(p, "kubernetes.io/limit-ranger" in p.metadata.?annotations.orValue({}))
solution: |
  <<k>> apply -f - <<'EOF'
  apiVersion: v1
  kind: LimitRange
  metadata: { name: containers }
  spec:
    limits:
      - type: Container
        defaultRequest: { cpu: <<request>>m }
        default: { memory: <<limit>>Mi }
        max: { memory: <<max>>Mi }
  EOF
  <<k>> create quota pods --hard=pods=<<pods>>
  <<k>> rollout restart deployment/<<app>>
right:
  pod-deleted: { replace: { --hard=pods: --hard=count/pods, rollout restart deployment/<<app>>: delete pods --all } }
wrong:
  old-pod-kept: { replace: { <<k>> rollout restart deployment/<<app>>: "" }, fails: applied }
  only-a-maximum: { replace: { "default: { memory: <<limit>>Mi }": "" }, fails: defaults }
