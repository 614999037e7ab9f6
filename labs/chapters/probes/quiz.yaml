startup-how-often:
  kind: predict-run
  claims: [002-56, 002-58]
  experiment: startup-how-often
  options: [once, until-success, for-ever]
  right: until-success
  misconceptions: { once: startup-runs-once, for-ever: startup-never-stops }
  section: startup-has-it-finished-starting
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          containers:
            - name: app
              image: workbook.example/web-app:1.0
              env: [{ name: START_SECONDS, value: "22" }]
              startupProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 5, failureThreshold: 30 }
    steps:
      - kubectl apply -f pod.yaml
      - sleep 40
      - &hang { faults: [{ kind: container, namespace: default, pod: app, change: hang }] }
      - sleep 20
      - kubectl get pod app
      - observe: probing
        cel: "size(events.filter(event, event.reason == 'Unhealthy')) == 4 ? 'until-success' : 'for-ever'"
    picture: { view: lifelines }

readiness-for-an-hour:
  kind: number
  claims: [002-53, 002-54]
  experiment: readiness-for-an-hour
  unit: count
  right: 0
  misconceptions: [[1, readiness-restarts], [120, readiness-restarts]]
  section: readiness-should-this-pod-get-traffic
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          containers:
            - name: app
              image: workbook.example/web-app:1.0
              readinessProbe: { httpGet: { path: /missing, port: 8080 }, periodSeconds: 60 }
    setup: &applied [kubectl apply -f pod.yaml, sleep 12]
    steps: [sleep 3600, kubectl get pod app]
    marks: ['0/1 +Running +(\d+)']

mechanisms:
  kind: multiple
  claims: [002-52, 002-55]
  asks: recall
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  options: [exec, ping, grpc, httpGet, log, tcpSocket]
  right: [exec, grpc, httpGet, tcpSocket]
  misconceptions: { ping: reachable-means-healthy, grpc: three-mechanisms, log: repairs-everything }
  section: four-ways-to-check

no-probes:
  claims: [002-53]
  experiment: no-probes
  options: [never, port-open, running]
  right: running
  misconceptions: { never: no-probe-means-not-ready, port-open: port-is-watched }
  section: readiness-should-this-pod-get-traffic
  run:
    setup:
      - kubectl create service clusterip app --tcp=8080
      - kubectl run other --image=workbook.example/web-app:1.0 -l app=app; sleep 10
      - faults:
          - kind: traffic
            client:
              { name: users, to: { service: app }, exchange: { kind: http, port: 8080, path: / }, ratePerSecond: 4 }
    steps:
      - kubectl run app --image=workbook.example/web-app:1.0 --env=START_SECONDS=60 -l app=app
      - sleep 8
      - kubectl get pod app
      - sleep 72
      - { observe: traffic, cel: "traffic.users.failed > 0 ? 'running' : 'port-open'" }
    marks: [1/1]
    picture: { view: lanes }

startup-again:
  claims: [002-58]
  experiment: startup-again
  options: [yes, once-per-pod, on-new-pod]
  right: yes
  misconceptions: { once-per-pod: startup-runs-once, on-new-pod: liveness-moves-the-pod }
  section: startup-has-it-finished-starting
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          terminationGracePeriodSeconds: 2
          containers:
            - name: app
              image: workbook.example/web-app:1.0
              env: [{ name: START_SECONDS, value: "12" }]
              startupProbe: { httpGet: { port: 8080 }, periodSeconds: 2, failureThreshold: 30 }
              livenessProbe: { httpGet: { port: 8080 }, periodSeconds: 3 }
    setup: [kubectl apply -f pod.yaml, sleep 25]
    steps:
      - *hang
      - sleep 29
      - kubectl get pod app
      - observe: probing
        cel: "events.exists(event, event.reason == 'Unhealthy' && event.facts.message.startsWith('Startup')) ? 'yes' : 'once-per-pod'"
    marks: [1/1 +Running +1]
    picture: { view: lifelines }
    givenPicture: { view: probes, app: app, probes: [startup, liveness] }

effects:
  kind: match
  claims: [002-48, 002-49, 002-57]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  left: [liveness-fails, readiness-fails, startup-fails, all-succeed]
  options: [restart, no-traffic, nothing]
  pairs:
    liveness-fails: restart
    readiness-fails: no-traffic
    startup-fails: restart
    all-succeed: nothing
  misconception: repairs-everything
  section: what-probes-cannot-repair

never-policy:
  kind: predict-run
  claims: [002-51, 002-57]
  experiment: never-policy
  options: [restarted, failed, ignored]
  right: failed
  misconceptions: { restarted: liveness-always-restarts, ignored: never-switches-probes-off }
  section: liveness-should-this-container-be-restarted
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          terminationGracePeriodSeconds: 2
          restartPolicy: Never
          containers:
            - name: app
              image: workbook.example/web-app:1.0
              livenessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 5 }
    setup: *applied
    steps: [*hang, sleep 30, "kubectl get pod app -o custom-columns=PHASE:.status.phase,RESTARTS:..restartCount"]
    marks: [Failed +0]
    picture: { view: lifelines }

detection:
  kind: number
  claims: [002-51]
  experiment: detection
  facts: { delay: 30, period: 5, timeout: 2, failures: 3, starts: "5, 10 and 15" }
  unit: s
  right: 17
  tolerance: 1
  misconceptions: [[7, one-failure-is-enough], [5, one-failure-is-enough], [47, delay-again-after-ready]]
  variants:
    - facts: { delay: 15, period: 10, timeout: 1, failures: 3, starts: "10, 20 and 30" }
      unit: s
      right: 31
      tolerance: 1
      misconceptions:
        - [11, one-failure-is-enough]
        - [10, one-failure-is-enough]
        - [46, delay-again-after-ready]
    - facts: { delay: 60, period: 4, timeout: 3, failures: 2, starts: 4 and 8 }
      unit: s
      right: 11
      tolerance: 1
      misconceptions: [[7, one-failure-is-enough], [4, one-failure-is-enough], [71, delay-again-after-ready]]
  section: how-long-detection-takes
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          terminationGracePeriodSeconds: 2
          containers:
            - name: app
              image: workbook.example/web-app:1.0
              livenessProbe:
                httpGet: { path: /healthz, port: 8080 }
                initialDelaySeconds: <<delay>>
                periodSeconds: <<period>>
                timeoutSeconds: <<timeout>>
                failureThreshold: <<failures>>
    # One failed probe reveals the rhythm, so that the hang can follow a successful one.
    setup:
      - kubectl apply -f pod.yaml; sleep <<delay+10>>
      - { faults: [{ kind: container, namespace: default, pod: app, change: break }] }
      - { until: "events.exists(event, event.reason == 'Unhealthy')", limitSeconds: 20 }
      - { faults: [{ kind: container, namespace: default, pod: app, change: heal }] }
      - sleep <<period>>.2
    steps:
      - *hang
      - { observe: seconds, timeUntil: "events.exists(event, event.reason == 'Killing')" }
      - sleep 0.2
      - &kills kubectl describe pod app | grep -o 'Container app failed.*'
    marks: [failed liveness probe]
    picture: { view: lifelines }

order-of-a-restart:
  kind: order
  claims: [002-16, 002-51, 002-58]
  experiment: order-of-a-restart
  steps: [new-container, third-failure, kill, first-failure, startup-succeeds, term]
  before:
    - [first-failure, third-failure]
    - [third-failure, term]
    - [term, kill]
    - [kill, new-container]
    - [new-container, startup-succeeds]
  misconception: one-failure-is-enough
  section: how-long-detection-takes

redirect:
  kind: predict-output
  claims: [002-52]
  experiment: redirect
  options: [fails, warns, succeeds]
  right: succeeds
  misconceptions: { fails: redirect-fails, warns: redirect-fails }
  section: liveness-should-this-container-be-restarted

tcp-on-a-hung-app:
  kind: predict-run
  claims: [002-50, 002-52]
  experiment: tcp-on-a-hung-app
  options: [blind, restarts, unready]
  right: blind
  misconceptions: { restarts: reachable-means-healthy, unready: repairs-everything }
  section: four-ways-to-check
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          containers:
            - name: app
              image: workbook.example/web-app:1.0
              livenessProbe: { tcpSocket: { port: 8080 } }
    setup: *applied
    steps: [sleep 20, *hang, sleep 120, kubectl get pod app]
    marks: [1/1 +Running +0]
    picture: { view: lifelines, height: 200 }

budget-field:
  kind: text
  claims: [002-57]
  asks: recall
  source: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
  right: [failureThreshold, startupProbe.failureThreshold]
  misconceptions: [[initialDelaySeconds, delay-instead-of-startup], [timeoutSeconds, timeout-cures]]
  section: startup-has-it-finished-starting

pod-ip:
  claims: [002-54]
  experiment: pod-ip
  options: [blocked, answered, rerouted]
  right: answered
  misconceptions: { blocked: not-ready-is-unreachable, rerouted: service-owns-the-pod-ip }
  section: readiness-should-this-pod-get-traffic

database-down:
  kind: predict-run
  claims: [002-48, 002-50]
  experiment: database-down
  options: [only-errors, heals, all-restart]
  right: all-restart
  misconceptions: { only-errors: restarts-need-a-crash, heals: repairs-everything }
  section: what-probes-cannot-repair
  run:
    cluster: { outside: [{ name: database, ports: [5432] }] }
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: NAME }
        spec:
          containers:
            - name: app
              image: workbook.example/api-with-database:1.0
              livenessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 10 }
    setup: [for n in $(seq 6); do sed s/NAME/api-$n/ pod.yaml | kubectl apply -f -; done, sleep 10]
    steps: [{ faults: [{ kind: outside, name: database, condition: down }] }, sleep 120, kubectl get pods]
    marks: ['(^api-\d +\S+ +\w+ +[2-9].*\n?){6}']
    picture: { view: lifelines, height: 200 }

default-threshold:
  kind: number
  claims: [002-51]
  asks: recall
  source: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
  unit: count
  right: 3
  misconceptions: [[1, one-failure-is-enough]]
  section: how-long-detection-takes

same-pod:
  claims: [002-51]
  experiment: same-pod
  options: [new-pod, same, same-node-new-ip]
  right: same
  misconceptions: { new-pod: liveness-moves-the-pod, same-node-new-ip: liveness-moves-the-pod }
  section: liveness-should-this-container-be-restarted

ready-is-not-healthy:
  claims: [003-75]
  experiment: ready-is-not-healthy
  options: [a-third-fail, none-fail, all-fail]
  right: a-third-fail
  misconceptions: { none-fail: service-knows-health, all-fail: one-pod-breaks-the-service }
  section: readiness-should-this-pod-get-traffic

what-liveness-asks:
  claims: [002-50]
  source: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
  options: [database, own-loop, neighbours]
  right: own-loop
  misconceptions: { database: liveness-checks-dependencies, neighbours: liveness-checks-dependencies }
  section: what-probes-cannot-repair

longest-wait:
  claims: [002-16]
  asks: recall
  experiment: crash-loop
  options: [no-wait, no-limit, five-minutes]
  right: five-minutes
  misconceptions: { no-wait: restart-without-wait, no-limit: backoff-without-limit }
  section: events

who-asks:
  claims: [004-72, 002-47]
  asks: reason
  experiment: who-asks
  options: [kubelet, api-server, kube-proxy]
  right: kubelet
  misconceptions: { api-server: control-plane-probes, kube-proxy: service-knows-health }
  section: probes#

wrong-path:
  source: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
  options: [port, path, delay]
  right: path
  section: events

readiness-does-not-shield:
  source: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
  options: [independent, unready, timeout]
  right: independent
  section: startup-has-it-finished-starting
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          terminationGracePeriodSeconds: 2
          containers:
            - name: app
              image: workbook.example/web-app:1.0
              env: [{ name: START_SECONDS, value: "60" }]
              readinessProbe: { httpGet: { path: /ready, port: 8080 }, initialDelaySeconds: 90 }
              livenessProbe: { httpGet: { path: /healthz, port: 8080 } }
    steps: [kubectl apply -f pod.yaml, sleep 75, *kills]
    marks: [failed liveness probe]
    picture: { view: lifelines }

short-budget:
  options: [liveness, timeout, budget]
  right: budget
  section: startup-has-it-finished-starting
  run:
    cluster: { workers: 1 }
    commands:
      - |-
        cat > app.yaml <<'EOF'
        apiVersion: v1
        kind: Pod
        metadata: { name: as-shown }
        spec:
          terminationGracePeriodSeconds: 2
          containers:
            - name: app
              image: workbook.example/web-app:1.0
              env: [{ name: START_SECONDS, value: "40" }]
              startupProbe: { httpGet: { port: 8080 }, periodSeconds: 5, timeoutSeconds: 20, failureThreshold: 3 }
              livenessProbe: { httpGet: { port: 8080 }, periodSeconds: 5 }
        EOF
      - kubectl apply -f app.yaml
      - "sed 's/as-shown/long-timeout/; s/timeoutSeconds: 20/timeoutSeconds: 60/' app.yaml | kubectl apply -f -"
      - "sed 's/as-shown/more-failures/; s/failureThreshold: 3/failureThreshold: 20/' app.yaml | kubectl apply -f -"
      - sleep 55; kubectl get pods
    matches: as-shown +0/1 +\w+ +[1-9].*\nlong-timeout +0/1 +\w+ +[1-9].*\nmore-failures +1/1 +Running +0

time-to-start:
  kind: fix
  section: startup-has-it-finished-starting
  vary: { start: [40, 30], failures: [3, 4] }
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          terminationGracePeriodSeconds: 2
          containers:
            - name: app
              image: workbook.example/web-app:1.0
              env:
                - { name: START_SECONDS, value: "<<start>>" }
              startupProbe:
                httpGet: { port: 8080 }
                periodSeconds: 5
                timeoutSeconds: 20
                failureThreshold: <<failures>>
              livenessProbe:
                httpGet: { port: 8080 }
                periodSeconds: 5
    steps: [sleep 75, kubectl get pod app]
    marks: [1/1 +Running +0]
    picture: { view: lifelines }
    givenPicture: { view: lifelines }
  mustKeep:
    - spec.containers.*.env
    - spec.containers.*.readinessProbe
    - spec.containers.*.lifecycle
    - spec.initContainers
    - spec.terminationGracePeriodSeconds
  limits:
    - command: kubectl describe pod app | grep 'Liveness:'
      matches: "http://:8080/ delay=0s timeout=1s period=5s #success=1 #failure=3$"
      message: liveness
  conditions:
    - after: ['yq ''.spec.containers[0].env[0].value = "999"'' pod.yaml | kubectl replace --force -f -', sleep 150]
      holds: "!cluster.events.exists(event, event.message.startsWith('Liveness probe failed'))"
      message: blind
  right:
    - { "Threshold: <<failures>>": "Threshold: 20" }
    - { "timeoutSeconds: 20": "initialDelaySeconds: 45" }
    - { "Threshold: <<failures>>": "Threshold: 20", "livenessProbe:": "livenessProbe:\n        failureThreshold: 3" }
  wrong:
    - { "timeoutSeconds: 20": "timeoutSeconds: 60" }
    - { '"<<start>>"': '"1"' }
    - { "Threshold: <<failures>>": "Threshold: 20", "livenessProbe:": "livenessProbe:\n        failureThreshold: 30" }
    - {
        "startupProbe:\n        httpGet: { port: 8080 }": "startupProbe:\n        exec: { command: ['true'] }",
        "timeoutSeconds: 20": "initialDelaySeconds: 45",
      }
    - {
        "Threshold: <<failures>>": "Threshold: 20",
        "livenessProbe:": "readinessProbe: { tcpSocket: { port: 8080 } }\n      livenessProbe:",
      }
    - {
        "startupProbe:\n        httpGet: { port: 8080 }": "startupProbe:\n        exec: { command: [sleep, '65'] }",
        "timeoutSeconds: 20": "timeoutSeconds: 99",
      }

why-unready:
  kind: command
  section: events
  vary: { pod: [api, wiki], path: [healthz, status] }
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: <<pod>> }
        spec:
          containers:
            - name: app
              image: nginx:1.27
              readinessProbe: { httpGet: { path: /<<path>>, port: 80 }, periodSeconds: 2 }
    setup: *applied
    given: [kubectl get pods]
  prints: ['(statuscode|error):\s+404|" 404 |404 Not Found|^404$']
  conditions:
    - holds: commands[0].stdout.matches('statuscode|kube-probe') || commands[0].line.matches('/<<path>>\\b|httpGet| logs ')
  right:
    - kubectl events --for pod/<<pod>> --types=Warning
    - kubectl describe pod <<pod>>
    - kubectl exec <<pod>> -- curl -si localhost/<<path>>
    - kubectl logs <<pod>> --tail=4
    - kubectl get events --field-selector reason=Unhealthy -o yaml
    - kubectl exec <<pod>> -- curl -s -o /dev/null -w '%{http_code}' localhost/<<path>>
    - kubectl exec <<pod>> -- curl -fsS localhost/<<path>>
    - kubectl -n default logs <<pod>> --tail=9 | grep -ow 404
  wrong:
    - kubectl get pod <<pod>> -o yaml
    - kubectl exec <<pod>> -- curl -si localhost/other

who-gets-traffic:
  kind: command
  section: readiness-should-this-pod-get-traffic
  vary: { pod: [wiki, cart], flag: [/tmp/draining, /tmp/closed] }
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: <<pod>> }
        spec:
          containers:
            - name: app
              image: workbook.example/web-app:1.0
              readinessProbe:
                exec:
                  command: [sh, -c, test ! -e <<flag>>]
                periodSeconds: 2
    setup:
      [kubectl apply -f pod.yaml, kubectl label pod <<pod>> app=web, kubectl expose pod <<pod>> --port=8080, sleep 10]
    given: [cat pod.yaml]
    steps: [sleep 10, kubectl get pods, kubectl describe service <<pod>> | grep Endpoints]
    marks: [0/1 +Running +0, "Endpoints: *$"]
    givenPicture: { view: requests, apps: [{ name: <<pod>> }], requests: [{ service: <<pod>> }], height: 170 }
  conditions: [{ after: [sleep 120], command: kubectl get pod <<pod>>, matches: 0/1 +Running +0 }]
  mayCreate: []
  right:
    - kubectl exec <<pod>> -- touch <<flag>>
    - kubectl exec <<pod>> -- sh -c 'echo 1 > <<flag>>'
    - kubectl exec <<pod>> -- mkdir -p <<flag>>
    - echo 1 > flag; kubectl cp flag <<pod>>:<<flag>>
  wrong:
    - touch <<flag>>
    - kubectl delete pod <<pod>>
    - kubectl exec <<pod>> -- touch <<flag>>; kubectl label pod <<pod>> debug=yes
    - ssh worker-1 'pkill -STOP web-app'
