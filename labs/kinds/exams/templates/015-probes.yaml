covers: { cka: workloads/self-healing, ckad: observability/probes }
chapter: probes
variables:
  port: [8081, 8090, 9000]
  period: { from: 3, to: 8 }
  delay: { from: 10, to: 25, step: 5 }
  failures: { from: 4, to: 6 }
  container: spec.template.spec.containers.*
objects: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<app>> }
  spec:
    selector: { matchLabels: { app: <<app>> } }
    template:
      metadata: { labels: { app: <<app>> } }
      spec:
        containers:
          - name: app
            image: workbook.example/web-app:1.0
            env: [{ name: PORT, value: "<<port>>" }]
            ports: [{ name: http, containerPort: <<port>> }]
setUp: [sleep 3]
checks:
  - id: readiness
    points: 2
    conditions:
      - { object: deployment/<<app>>, field: <<container>>.readinessProbe.httpGet.path, matches: "^/?ready$" }
      - { object: deployment/<<app>>, field: <<container>>.readinessProbe.periodSeconds, equals: <<period>> }
      - {
          command: kubectl -n <<namespace>> rollout status deployment/<<app>> --watch=false,
          contains: successfully rolled out,
        }
  - id: liveness
    points: 2
    conditions:
      - { object: deployment/<<app>>, field: <<container>>.livenessProbe.httpGet.path, matches: "^/?livez$" }
      - { object: deployment/<<app>>, field: <<container>>.livenessProbe.httpGet.port, matches: ^(http|<<port>>)$ }
      - { object: deployment/<<app>>, field: <<container>>.livenessProbe.initialDelaySeconds, equals: <<delay>> }
      - { object: deployment/<<app>>, field: <<container>>.livenessProbe.failureThreshold, equals: <<failures>> }
solution: |
  kubectl -n <<namespace>> describe deployment <<app>> | grep Port
  kubectl -n <<namespace>> patch deployment <<app>> -p '
  spec:
    template:
      spec:
        containers:
          - name: app
            readinessProbe:
              httpGet: { path: /ready, port: http }
              periodSeconds: <<period>>
            livenessProbe:
              httpGet: { path: /livez, port: http }
              initialDelaySeconds: <<delay>>
              failureThreshold: <<failures>>'
right:
  port-number: { replace: { "port: http": "port: <<port>>" } }
wrong:
  readiness-on-port-80: { replace: { "/ready, port: http": "/ready, port: 80" }, fails: readiness }
  liveness-on-port-80: { replace: { "/livez, port: http": "/livez, port: 80" }, fails: liveness }
