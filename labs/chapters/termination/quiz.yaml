default-grace:
  kind: number
  claims: [002-30]
  asks: recall
  experiment: termination-default-grace
  unit: s
  right: 30
  misconceptions: [[10, grace-is-always-used], [0, term-always-ends]]
  section: the-grace-period
  run:
    setup: &stubborn
      - kubectl run app --image=workbook.example/web-app:1.0 --labels=app=app --env=IGNORE_SIGNALS=TERM
      - kubectl expose pod app --port=8080
      - sleep 8
    steps: [kubectl get pod app -o yaml | grep -i grace]
    marks: ['Seconds: (\d+)']

new-requests:
  kind: predict-run
  claims: [002-25, 002-31]
  experiment: termination-new-requests
  options: [removed-first, until-proxies, connections-move]
  right: until-proxies
  misconceptions: { removed-first: endpoint-before-signal, connections-move: rollout-loses-nothing }
  section: one-deletion-starts-two-independent-sequences
  run:
    setup:
      - for pod in web-1 web-2; do kubectl run $pod --image=workbook.example/web-app:1.0 --labels=app=web; done
      - kubectl create service clusterip web --tcp=8080
      - sleep 12
    steps:
      - faults:
          - { kind: slow, id: busy, from: control-plane/kube-apiserver, to: worker-1/kube-proxy, delayMillis: 2000 }
          - kind: traffic
            client:
              { name: users, to: { service: web }, exchange: { kind: http, port: 8080, path: / }, ratePerSecond: 14 }
      - sleep 1
      - kubectl delete pod web-1
      - sleep 4
      # About half of the 28 requests in two seconds.
      - {
          observe: loss,
          cel: "traffic.users.failed >= 10 && traffic.users.failed <= 18 ? 'until-proxies' : 'removed-first'",
        }
    picture: { view: lanes, scene: true, chartHeight: 245 }
    givenPicture: { view: requests, apps: [{ name: web-1 }, { name: web-2 }], requests: [{ service: web }] }

time-left:
  kind: number
  claims: [002-26, 002-30]
  experiment: termination-time-left
  facts: { hook: 20, grace: 30, left: 10 }
  unit: s
  right: 10
  misconceptions: [[30, pre-stop-adds-to-grace], [50, pre-stop-adds-to-grace], [2, hook-always-finishes]]
  variants:
    - facts: { hook: 5, grace: 20, left: 15 }
      unit: s
      right: 15
      misconceptions: [[20, pre-stop-adds-to-grace], [25, pre-stop-adds-to-grace], [2, hook-always-finishes]]
    - facts: { hook: 45, grace: 60, left: 15 }
      unit: s
      right: 15
      misconceptions: [[60, pre-stop-adds-to-grace], [105, pre-stop-adds-to-grace], [2, hook-always-finishes]]
  section: the-grace-period
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app, labels: { app: app } }
        spec:
          terminationGracePeriodSeconds: <<grace>>
          containers:
            - name: app
              image: busybox:1.37
              command: [sh, -c, "trap 'echo $(date +%T) got SIGTERM' TERM; while true; do sleep 99 & wait; done"]
              lifecycle: { preStop: { sleep: { seconds: <<hook>> } } }
    setup: &applied [kubectl apply -f pod.yaml, sleep 8]
    steps:
      - date +%T; kubectl delete pod app --wait=false
      - kubectl logs -f app; date '+%T container ended'
      - sleep 1
      - observe: seconds
        first: event.reason == 'ContainerExited'
        cel: int(event.seconds - events.filter(e, e.reason == 'SignalSent')[0].seconds + 0.5)
    marks: [got SIGTERM, container ended]
    picture: { view: lanes, show: shutdown }

forced-process:
  kind: predict-run
  claims: [002-36]
  experiment: termination-forced-process
  options: [may-run-on, gone, waits]
  right: may-run-on
  misconceptions: { gone: force-kills, waits: object-goes-first }
  section: what-survives
  run:
    setup: *stubborn
    steps:
      - kubectl delete pod app --force --grace-period=0
      - sleep 1
      - ssh worker-1 crictl ps
      - sleep 4
      - ssh worker-1 crictl ps
    marks: [Running +app, '^CONTAINER.*$(?!\n)']

empty-dir:
  kind: predict-output
  claims: [002-34]
  experiment: termination-empty-dir
  options: [kept, kept-on-node, gone]
  right: gone
  misconceptions: { kept: volumes-survive, kept-on-node: volumes-survive }
  section: what-survives
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          volumes: [{ name: work, emptyDir: {} }]
          containers:
            - name: app
              image: nginx:1.27
              volumeMounts: [{ name: work, mountPath: /work }]
    setup: *applied
    steps:
      - kubectl exec app -- sh -c 'touch /work/kept; ls /work'
      - kubectl replace --force -f pod.yaml
      - sleep 5
      - kubectl exec app -- ls /work/kept
    marks: [No such file]

phase:
  kind: predict-output
  claims: [002-32]
  experiment: termination-phase
  options: [running, terminating, unknown]
  right: running
  misconceptions: { terminating: terminating-is-a-phase, unknown: terminating-is-a-phase }
  section: terminating
  run:
    setup: *stubborn
    given: [kubectl delete pod app --wait=false, kubectl get pods]
    steps: ["kubectl get pod app -o yaml | grep -E 'deletionTimestamp|phase'"]
    marks: ["phase: Running"]

no-data-lost:
  kind: multiple
  claims: [002-36]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  options: [grace-over, node-dies, handler-ends, forced, hook-ends]
  right: [grace-over, node-dies, forced]
  misconceptions: { handler-ends: nothing-is-lost, hook-ends: term-before-hook }
  section: what-survives

order:
  kind: order
  claims: [002-23, 002-24, 002-28, 002-35, 004-73]
  experiment: termination-order
  steps: [object-gone, term, exit, hook, timestamp]
  before: [[timestamp, hook], [hook, term], [term, exit], [exit, object-gone]]
  misconception: term-before-hook
  section: the-grace-period
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app, labels: { app: app } }
        spec:
          containers:
            - name: app
              image: workbook.example/web-app:1.0
              env: [{ name: DRAIN_SECONDS, value: "5" }]
              lifecycle: { preStop: { sleep: { seconds: 10 } } }
    setup: *applied
    steps:
      - kubectl delete pod app
      - observe: order
        order:
          timestamp: event.reason == 'ObjectUpdated' && event.verb == 'delete'
          hook: event.reason == 'Killing'
          term: event.reason == 'SignalSent'
          exit: event.reason == 'ContainerExited'
          object-gone: event.reason == 'ObjectDeleted' && event.name == 'app'
    picture: { view: lanes, show: shutdown }

sidecars:
  kind: order
  claims: [002-28]
  experiment: termination-sidecars
  steps: [proxy, logger, app]
  before: [[app, logger], [logger, proxy]]
  misconception: same-order-as-start
  section: sidecars-stop-last
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: shop }
        spec:
          initContainers:
            - name: proxy
              restartPolicy: Always
              image: busybox:1.37
              command: &script [sh, -c, "trap 'echo $(date +%T) got SIGTERM; sleep 4; exit' TERM; sleep 3600 & wait"]
            - { name: logger, restartPolicy: Always, image: "busybox:1.37", command: *script }
          containers:
            - { name: app, image: "busybox:1.37", command: *script }
    setup: *applied
    steps:
      - sleep 3
      - kubectl delete pod shop --wait=false
      - sleep 10
      - kubectl logs shop --all-containers --prefix | sort -k2
      - sleep 3
    marks: { proxy: /proxy.*SIGTERM, logger: /logger.*SIGTERM, app: /app.*SIGTERM }
    picture: { view: lanes, show: containers }

killed-code:
  kind: number
  claims: [002-33]
  experiment: termination-killed-code
  unit: count
  right: 137
  misconceptions: [[143, term-always-ends], [0, nothing-is-lost]]
  section: the-grace-period
  run:
    setup: *stubborn
    steps:
      - kubectl delete pod app --wait=false
      - timeout 35 kubectl get pod app -w -o custom-columns=PHASE:.status.phase,EXIT:..terminated.exitCode
    marks: ['Failed +(\d+)']

only-terminating:
  kind: predict-run
  claims: [002-31]
  experiment: termination-only-terminating
  options: [refused, waits, answered]
  right: answered
  misconceptions: { refused: terminating-gets-nothing, waits: terminating-gets-nothing }
  section: kube-proxy#more-than-one-backend
  run:
    setup: *stubborn
    steps:
      - kubectl delete pod app --wait=false
      - sleep 5
      - kubectl get pods
      - ssh worker-1 curl -sI <<service/app>>:8080
    marks: [Terminating, 200 OK]

shortened:
  kind: predict-run
  claims: [002-30]
  experiment: termination-shortened
  options: [at-7, at-30, at-5]
  right: at-30
  misconceptions: { at-7: grace-can-be-shortened, at-5: force-kills }
  run:
    setup: *stubborn
    steps:
      - kubectl delete pod app --wait=false
      - sleep 5
      - kubectl delete pod app --wait=false --grace-period=2
      - sleep 22
      - ssh worker-1 crictl ps
    marks: [Running +app]

shell-first:
  claims: [002-29]
  experiment: termination-shell-first
  options: [drains, nothing, ends]
  right: nothing
  misconceptions: { drains: term-always-ends, ends: term-always-ends }
  section: when-the-signal-does-not-arrive
  run:
    setup:
      - kubectl run app --image=workbook.example/web-app:1.0 --labels=app=app --env=DRAIN_SECONDS=2 --command -- sh -c 'web-app; echo over'
      - sleep 8
    steps: [kubectl delete pod app --wait=false, sleep 28, kubectl exec app -- ps, sleep 4, kubectl get pods]
    marks: ['^ +1 .*sh -c(?=.*\n.*web-app$)', No resources found]
    picture: { view: lanes, show: shutdown }

endpoint:
  kind: predict-output
  claims: [002-25]
  experiment: termination-endpoint
  options: [marked, removed, unchanged]
  right: marked
  misconceptions: { removed: endpoint-before-signal, unchanged: longer-grace-helps }
  section: terminating
  run:
    setup: *stubborn
    steps:
      - kubectl delete pod app --wait=false
      - sleep 5
      - kubectl get endpointslices -l kubernetes.io/service-name=app -o yaml | grep -B2 -A3 conditions
    marks: ["ready: false", "serving: true", "terminating: true"]

stop-signal:
  claims: [002-28]
  experiment: termination-stop-signal
  options: [term, quit, kill]
  right: quit
  misconceptions: { term: always-term, kill: force-kills }
  section: when-the-signal-does-not-arrive

who-closes:
  claims: [002-27]
  source: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/
  options: [kubelet, proxy, program]
  right: program
  misconceptions: { kubelet: kubernetes-cleans-up, proxy: kubernetes-cleans-up }
  section: the-grace-period

hook-without-sleep:
  source: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/
  options: [grace, shell, action]
  right: action
  section: prestop-hook

pause-too-long:
  source: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/
  options: [grace, hook, signal]
  right: grace
  section: the-grace-period

helper-gone:
  options: [together, order, network]
  right: together
  section: sidecars-stop-last
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: orders }
        spec:
          containers:
            - name: worker
              image: busybox:1.37
              command: [sh, -c, "trap 'echo $(date +%T) got SIGTERM; sleep 5; wget -qO /dev/null localhost && echo saved; sleep 9; exit' TERM; sleep 3600 & wait"]
            - name: proxy
              image: busybox:1.37
              command: [sh, -c, "trap 'echo $(date +%T) got SIGTERM; exit' TERM; echo ok > index.html; httpd -f & wait"]
    setup:
      - kubectl run other --image=hashicorp/http-echo:1.0 -- -text='Hello from another Pod'
      - kubectl expose pod other --port=80 --target-port=5678
      - kubectl apply -f pod.yaml; sleep 8
    steps:
      - sleep 3
      - kubectl delete pod orders --wait=false
      - sleep 7
      - kubectl logs orders -c worker
      - kubectl exec orders -c worker -- wget -qO- other
    marks: [Connection refused]
    picture: { view: lanes, show: containers, height: 220 }

save-cut-short:
  kind: fix
  section: the-grace-period
  vary: { pod: [ledger, mailer, indexer], hook: [15, 10, 20], save: [20, 25, 30], grace: [25, 30, 40] }
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: <<pod>>
        spec:
          terminationGracePeriodSeconds: <<grace>>
          containers:
            - name: app
              image: workbook.example/web-app:1.0
              env:
                - name: DRAIN_SECONDS
                  value: "<<save>>"
              lifecycle:
                preStop:
                  sleep: { seconds: <<hook>> }
    steps: [kubectl delete pod <<pod>> --wait=false, timeout 55 kubectl get pods --watch | uniq]
    marks: [Completed]
    picture: &shutdown { view: lanes, show: shutdown, height: 200 }
    givenPicture: *shutdown
  apply: [kubectl apply -f pod.yaml, sleep 5]
  limits:
    - holds: >-
        [events.filter(e, e.reason == 'SignalSent')[0].seconds - events.filter(e, e.kind == 'Pod' && e.verb == 'delete')[0].seconds]
        .all(pause, pause > <<hook>>.0 - 0.5 && pause < <<hook>>.9)
      message: hook
    - holds: >-
        events.filter(e, e.reason == 'SignalSent').exists(signal,
        events.exists(e, e.reason == 'ContainerExited' && e.seconds - signal.seconds > <<save>>.0 - 0.5))
      message: save
  right:
    - { "Seconds: <<grace>>": "Seconds: 60" }
    - { "Seconds: <<grace>>": "Seconds: 600" }
    - { "Seconds: <<grace>>": "Seconds: 120", "sleep: { seconds: <<hook>> }": "exec: { command: [sleep, '<<hook>>'] }" }
    - {
        "Seconds: <<grace>>": "Seconds: 60",
        "sleep: { seconds: <<hook>> }": "exec: { command: [/bin/sh, -c, sleep <<hook>>s] }",
      }
  wrong:
    - { "Seconds: <<grace>>": "Seconds: <<grace+2>>" }
    - { "seconds: <<hook>>": "seconds: 1" }
    - { "Seconds: <<grace>>": "Seconds: 120", "seconds: <<hook>>": "seconds: <<hook+2>>" }
    - { '"<<save>>"': '"1"' }
    - { '"<<save>>"': "'<<save>>'\n        - { name: DRAIN_SECONDS, value: '1' }" }

find-pid-one:
  kind: command
  section: when-the-signal-does-not-arrive
  vary: { pod: [billing, search, uploads] }
  run:
    setup:
      - kubectl run <<pod>> --image=workbook.example/web-app:1.0 --command -- sh -c 'web-app; echo stopped'
      - sleep 8
    given: [kubectl get pods]
  prints: ['sh[ \0\n]?-c[ \0\n]?web-app|^(?: *1 (?:.* )?|Name:\s+)?\(?sh\b']
  diagnoses: { spec: kubectl.* (describe|-o) }
  conditions:
    - holds: >-
        commands[0].requests.exists(request, request.path.matches('/pods/<<pod>>/(exec|ephemeralcontainers)$')) ||
        commands[0].line.matches('crictl .*exec|nsenter')
  again:
    after:
      - kubectl delete pod <<pod>> --now
      - kubectl run <<pod>> --image=workbook.example/web-app:1.0 --command -- sh -c 'exec web-app'; sleep 5
    prints: [web-app]
  right:
    - kubectl exec <<pod>> -- ps
    - kubectl exec -it pod/<<pod>> -- cat /proc/1/cmdline
    - kubectl exec <<pod>> -- cat /proc/1/comm
    - kubectl debug <<pod>> -i --image=busybox --target=<<pod>> -- ps
    - kubectl exec <<pod>> -- top -bn1
    - kubectl exec <<pod>> -- ps -o pid,comm
    - ssh worker-1 'crictl exec $(crictl ps -q --name <<pod>>) ps'
  wrong:
    - kubectl logs <<pod>>
    - kubectl describe pod <<pod>>
    - kubectl get pod <<pod>> -o jsonpath='{.spec.containers[0].command[*]}'
    - kubectl exec <<pod>> -- sh -c 'sleep 1; cat /proc/$$/comm; true'
    - kubectl exec <<pod>> -- ls -1 /bin /usr/local/bin

one-slow-deletion:
  kind: command
  section: the-grace-period
  vary: { pod: [export, backup, report], save: [50, 70, 40] }
  run:
    setup:
      - kubectl run <<pod>> --image=workbook.example/web-app:1.0 --labels=app=<<pod>> --env=DRAIN_SECONDS=<<save>>
      - sleep 8
    given: [kubectl get pods]
    steps: [{ until: size(cluster.pods) == 0, limitSeconds: 80 }, kubectl get pods, sleep 3]
    picture: *shutdown
  mayChange: [Pod default/<<pod>>]
  conditions:
    - { object: pod/<<pod>>, absent: true }
    - holds: >-
        events.exists(e, e.reason == 'ContainerExited' && e.facts.container == '<<pod>>' && e.facts.exitCode == 0 &&
        events.exists(gone, gone.reason == 'ObjectDeleted' && gone.name == '<<pod>>' && gone.id > e.id))
      message: killed
  right:
    - kubectl delete pod <<pod>> --grace-period=90
    - kubectl delete po/<<pod>> --grace-period 600 --wait=false
    - kubectl delete pod <<pod>> --grace-period=<<save+1>>
    - kubectl drain worker-1 --force --grace-period=90; kubectl uncordon worker-1
  wrong:
    - kubectl delete pod <<pod>> --timeout=90s
    - kubectl delete pod <<pod>> --force
    - kubectl delete pod <<pod>> --grace-period=-1
    - kubectl debug <<pod>> -i --image=busybox -- true; kubectl delete pod <<pod>>
    - kubectl delete pod <<pod>> --grace-period=90 --wait=false; kubectl delete pod <<pod>> --force
    - kubectl delete pod <<pod>> --grace-period=90 --force

kept-connection:
  kind: predict-run
  section: kept-connections
  options: [at-exit, none, at-rules]
  right: at-exit
  misconceptions: { none: rollout-loses-nothing }
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: old, labels: { app: web } }
        spec:
          containers:
            - name: app
              image: workbook.example/web-app:1.0
              lifecycle: { preStop: { sleep: { seconds: 6 } } }
    setup:
      - kubectl apply -f pod.yaml; kubectl create service clusterip web --tcp=8080; sleep 3
      - kubectl run new --image=workbook.example/web-app:1.0 --labels=app=web; sleep 5
      - faults:
          - kind: traffic
            client:
              {
                name: users,
                to: { service: web },
                exchange: { kind: http, port: 8080, path: / },
                ratePerSecond: 14,
                isPooled: true,
              }
      - sleep 2
    steps:
      - sleep 1
      - kubectl delete pod old --wait=false
      - { until: traffic.users.failed > 0, limitSeconds: 8 }
      - observe: loss
        cel: "traffic.users.failed == 0 ? 'none' : events.exists(e, e.reason == 'SignalSent') ? 'at-exit' : 'at-rules'"
      - sleep 3
    picture: { view: lanes }
