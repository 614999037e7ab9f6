covers: { cka: workloads/self-healing, ckad: observability/probes }
chapter: probes
variables:
  k: kubectl -n <<namespace>>
  start: { from: 16, to: 22, step: 2 }
  budget:
    - { seconds: 60, failures: 12, fewer: 10 }
    - { seconds: 90, failures: 18, fewer: 16 }
    - { seconds: 120, failures: 24, fewer: 22 }
  paths:
    - { name: ready, right: /ready, wrong: /readyz }
    - { name: status, right: /status, wrong: /state }
  container: object.spec.template.spec.containers[0]
objects: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<app>> }
  spec:
    selector: { matchLabels: { app: <<app>> } }
    template:
      metadata: { labels: { app: <<app>> } }
      spec:
        terminationGracePeriodSeconds: 1
        containers:
          - name: app
            image: workbook.example/web-app:1.0
            env:
              - { name: START_SECONDS, value: "<<start>>" }
              - { name: HTTP_PATHS, value: "/=200,/livez=200,<<paths.right>>=200" }
            livenessProbe: { httpGet: { path: /livez, port: 8080 }, periodSeconds: 3 }
            readinessProbe: { httpGet: { path: <<paths.wrong>>, port: 8080 }, periodSeconds: 3 }
setUp: [sleep 14]
durationSeconds: 50
checks:
  - id: startup
    points: 3
    conditions:
      - object: deployment/<<app>>
        phrase: startup
        cel: >-
          [<<container>>.startupProbe].all(p, p.httpGet.path.matches("^/?livez$") && p.periodSeconds == 5
          && p.?initialDelaySeconds.orValue(0) + p.failureThreshold * 5 == <<budget.seconds>>)
        observed: <<container>>.startupProbe
      - phrase: not-started
        holds: cluster.pods.exists(p, p.spec.containers.all(c, has(c.startupProbe)) && p.status.?containerStatuses.orValue([]).exists(c, c.?started.orValue(false)))
  - id: ready
    points: 2
    conditions:
      - {
          object: deployment/<<app>>,
          field: spec.template.spec.containers.*.readinessProbe.httpGet.path,
          matches: "^/?<<paths.name>>$",
        }
      - { object: deployment/<<app>>, field: status.readyReplicas, equals: 1 }
  - id: liveness
    guard: true
    conditions:
      - object: deployment/<<app>>
        phrase: changed
        cel: >-
          [<<container>>.livenessProbe].all(p, p.httpGet.path == "/livez" && p.periodSeconds == 3 && p.failureThreshold == 3 && !has(p.initialDelaySeconds))
          && <<container>>.env.exists(e, e.name == "START_SECONDS" && e.value == "<<start>>")
solution: |
  <<k>> events --types=Warning
  <<k>> patch deployment <<app>> -p '
  spec:
    template:
      spec:
        containers:
          - name: app
            readinessProbe: { httpGet: { path: <<paths.right>> } }
            startupProbe:
              httpGet: { path: /livez, port: 8080 }
              periodSeconds: 5
              failureThreshold: <<budget.failures>>'
right:
  without-slashes: { replace: { "path: /": "path: " } }
  with-a-delay:
    replace:
      {
        "periodSeconds: 5": "periodSeconds: 5\n            initialDelaySeconds: 10",
        "Threshold: <<budget.failures>>": "Threshold: <<budget.fewer>>",
      }
wrong:
  threshold-in-seconds:
    { replace: { "Threshold: <<budget.failures>>": "Threshold: <<budget.seconds>>" }, fails: startup }
  liveness-removed: { replace: { "- name: app": "- name: app\n          livenessProbe: null" }, fails: liveness }
