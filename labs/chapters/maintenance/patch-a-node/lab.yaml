schema: workbook.lab/v2
version: 2
seed: 501
answer: commands
cluster: { nodes: [{ name: worker-1, images: all }, { name: worker-2, images: all }] }
setUp:
  - kubectl cordon worker-2
  - kubectl create deployment web --image=workbook.example/web-app:1.0
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: cache }
    spec:
      selector: { matchLabels: { app: cache } }
      template:
        metadata: { labels: { app: cache } }
        spec:
          containers:
            - { name: cache, image: "workbook.example/web-app:1.0", volumeMounts: [{ name: files, mountPath: /cache }] }
          volumes: [{ name: files, emptyDir: {} }]
    ---
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: { name: agent }
    spec:
      selector: { matchLabels: { app: agent } }
      template:
        metadata: { labels: { app: agent } }
        spec:
          containers: [{ name: agent, image: "workbook.example/web-app:1.0" }]
    EOF
  - kubectl apply -f report.yaml
  - sleep 5
  - kubectl uncordon worker-2
  - sleep 1
mayChange: [Pod default/report, Node worker-1]
durationSeconds: 10

picture:
  view: nodes
  apps: [{ name: web }, { name: cache }, { name: report }]
  rebooted: worker-1

checks:
  - id: drained
    points: 2
    conditions:
      - each: [web, cache]
        holds: events.exists(e, e.verb == "create eviction" && e.name.startsWith("<<id>>-"))
        observed: '"<<id>>"'
  - id: rebooted
    points: 2
    conditions:
      - holds: events.exists(e, e.reason == "ProcessStopped" && e.actor == "worker-1/kube-proxy")
      - each: [web, cache, report]
        message: rebooted/early
        holds: >-
          events.filter(e, e.reason == "ProcessStopped" && e.actor == "worker-1/kube-proxy").all(r,
          events.exists(k, k.id < r.id && k.reason == "Killing" && k.name.startsWith("<<id>>")))
        observed: '"<<id>>"'
      - message: rebooted/uncordoned
        holds: >-
          [events.filter(e, e.reason == "NodeTainted" && e.name == "worker-1")].all(changes,
          events.filter(e, e.reason == "ProcessStopped" && e.actor == "worker-1/kube-proxy").exists(reboot,
          changes.exists(c, c.id < reboot.id && c.facts.taints.contains("unschedulable")
          && !changes.exists(later, later.id > c.id && later.id < reboot.id))))
  - id: service
    guard: true
    conditions:
      - objects: nodes
        cel: objects.all(n, !has(n.spec.taints))
        observed: objects.filter(n, has(n.spec.taints)).map(n, n.metadata.name).join(", ")
  - id: running
    guard: true
    critical: true
    conditions:
      - each: [web, cache, report]
        holds: ready["<<id>>"] >= 1
        observed: '"<<id>>"'
  - { id: others, scope: true, critical: true }

diagnoses:
  - message: drained/deleted
    checks: [drained]
    holds: >-
      ["web-", "cache-"].exists(app, !events.exists(e, e.verb == "create eviction" && e.name.startsWith(app))
        && !cluster.pods.exists(p, p.metadata.name.startsWith(app) && p.spec.?nodeName.orValue("") == "worker-1"))

replies:
  harms: [drained/deleted, rebooted/early]
  mayBreak: [service, running]
