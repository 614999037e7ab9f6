log-after-restart:
  kind: predict-run
  options: [all, current, error]
  right: current
  misconceptions: { all: log-spans-restarts }
  section: it-does-not-stay-up-read-the-last-run
  run:
    setup:
      - kubectl run app --image=busybox:1.37 -- sh -c 'echo started; sleep 60; echo fatal; exit 1'
      - sleep 75
    given: [kubectl get pods]
    steps: [kubectl logs app]
    marks: ['(?<![^])started\n?(?![^])']

log-after-replacement:
  kind: predict-run
  options: [old, current, nothing]
  right: nothing
  misconceptions: { old: previous-means-previous-pod }
  section: it-does-not-stay-up-read-the-last-run
  run:
    setup:
      - kubectl create deployment app --image=busybox:1.37 -- sh -c 'sleep 30; echo fatal; exit 1'
      - sleep 90
    given: [kubectl get pods]
    steps: [kubectl delete pods -l app=app --now, sleep 5, kubectl get pods, kubectl logs deployment/app --previous]
    marks: [previous terminated container .* not found]

log-in-a-file:
  kind: predict-run
  options: [empty, file, events]
  right: empty
  misconceptions: { file: logs-reads-files }
  section: it-does-not-stay-up-read-the-last-run
  run:
    setup:
      - kubectl run app --image=busybox:1.37 -- sh -c 'echo payment failed > /tmp/app.log; sleep 3600'
      - sleep 10
    given: [kubectl exec app -- cat /tmp/app.log]
    steps: [kubectl logs app, kubectl logs app | wc -l]
    marks: [^0$]

debug-container:
  kind: predict-run
  options: [restart, copy, same]
  right: same
  misconceptions: { restart: debug-restarts-the-pod }
  section: it-runs-but-does-not-respond-go-inside
  run:
    setup: [kubectl run app --image=hashicorp/http-echo:1.0 -- -listen=:80 -text=hello, sleep 30]
    given: [kubectl get pods]
    steps: [kubectl debug app -it -q --image=busybox -- wget -qO- localhost, kubectl get pods]
    marks: [1/1 +Running +0]

no-pod-at-all:
  kind: predict-run
  options: [node, set, service]
  right: set
  section: it-never-started-read-the-events
  run:
    cluster:
      nodes:
        - { name: worker-1, images: all }
    commands:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: app
        spec:
          replicas: 1
          selector:
            matchLabels:
              app: app
          template:
            metadata:
              labels:
                app: app
            spec:
              serviceAccountName: missing
              containers: [{ name: app, image: nginx }]
        EOF
      - sleep 5
      - kubectl events --types=Warning
    matches: FailedCreate +ReplicaSet/

events-expire:
  source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/
  options: [expired, normal, flag]
  right: expired
  section: it-never-started-read-the-events

exit-137:
  source: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
  options: [rotated, stderr, killed]
  right: killed
  section: resources#oomkilled-a-container-reaches-its-limit

crashes-at-once:
  source: https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/
  options: [exec, copy, node]
  right: copy
  section: it-runs-but-does-not-respond-go-inside

requested-or-used:
  source: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
  options: [describe, wide, top]
  right: top
  section: it-is-slow-measure

long-log:
  source: https://kubernetes.io/docs/concepts/cluster-administration/logging/
  options: [rotated, expired, etcd]
  right: rotated
  section: it-does-not-stay-up-read-the-last-run

clean-exit-restarts:
  source: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
  options: [memory, liveness, readiness]
  right: liveness
  section: it-does-not-stay-up-read-the-last-run
  run:
    setup:
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: { name: app }
          spec:
            containers: [{ name: app, image: "nginx:1.27", livenessProbe: { httpGet: { path: /healthz, port: 80 } } }]
      - sleep 100
    given: [kubectl describe pod app | grep -A 6 'Last State']
    steps: [kubectl events | grep Killing]
    marks: [failed liveness probe]

which-step-is-broken:
  source: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
  options: [selector, listen, target]
  right: selector
  section: it-runs-but-does-not-respond-go-inside
  run:
    setup:
      - kubectl create deployment cart --image=workbook.example/web-app:1.0
      - kubectl expose deployment cart --port=80 --target-port=8080
      - kubectl run cache --image=redis:8 --labels=app=cart
      - sleep 15
    given: [kubectl get deployments, kubectl describe service cart | grep Endpoints]
    steps:
      - kubectl describe service cart | grep Selector
      - kubectl get pods -l app=cart
      - kubectl get pod cache -o jsonpath={.status.podIP}
      - ssh worker-1 curl -sSI 10.244.0.2:8080 | head -1
      - ssh worker-1 curl -sS <<pod/cache>>:8080
    marks: [^cache]

one-port-refuses:
  options: [declared, service, address]
  right: address
  section: it-runs-but-does-not-respond-go-inside
  run:
    cluster: { workers: 1 }
    commands:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          containers:
            - { name: a, image: "hashicorp/http-echo:1.0", args: ["-listen=0.0.0.0:9090", -text=undeclared] }
            - { name: b, image: "hashicorp/http-echo:1.0", args: ["-listen=127.0.0.1:8080", -text=declared], ports: [{ containerPort: 8080 }] }
        EOF
      - kubectl run client --image=busybox:1.37 -- sleep 600; sleep 10
      - kubectl debug app -it --quiet --image=busybox:1.37 -- netstat -ltn > seen
      - cat seen; for port in 9090 8080; do kubectl exec client -- wget -qO- $(kubectl get pod app -o jsonpath='{.status.podIP}'):$port; done
    matches: 127.0.0.1:8080[^]*undeclared\n.*Connection refused

why-no-pod:
  kind: command
  vary: { app: [search, billing], limit: [2Gi, 3Gi] }
  section: it-never-started-read-the-events
  run:
    setup:
      - apply:
          apiVersion: v1
          kind: LimitRange
          metadata: { name: small }
          spec: { limits: [{ type: Container, max: { memory: 1Gi } }] }
      - apply:
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: <<app>> }
          spec:
            selector: { matchLabels: { app: <<app>> } }
            template:
              metadata: { labels: { app: <<app>> } }
              spec:
                containers: [{ name: app, image: "nginx:1.27", resources: { limits: { memory: <<limit>> } } }]
      - sleep 1
    given: [kubectl get deployments, kubectl get pods]
  prints: ['but\s+limit\s+is\s+<<limit>>']
  right: [kubectl events --types=Warning | tail -n 1, kubectl describe rs, kubectl get deploy <<app>> -o yaml]
  wrong: [kubectl describe pods, kubectl describe deployment <<app>>, kubectl describe rs <<app>>]

last-words:
  kind: command
  vary: { pod: [mail, feed], container: [sender, parser], line: [4711, 1302] }
  section: it-does-not-stay-up-read-the-last-run
  run:
    setup:
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: { name: <<pod>> }
          spec:
            containers:
              - { name: proxy, image: "busybox:1.37", command: [sh, -c, echo proxy ready; sleep 3600] }
              - name: <<container>>
                image: busybox:1.37
                command: [sh, -c, "n=<<line>>; echo started; sleep 150; echo fatal: record $n is empty; exit 1"]
      - sleep 160
    given: [kubectl get pods, kubectl logs <<pod>>]
  prints: [record <<line>> is empty]
  right: [kubectl logs <<pod>> -c <<container>> --previous, kubectl logs -p pod/<<pod>> <<container>>]
  wrong: [kubectl logs <<pod>> --previous, kubectl logs <<pod>> -c <<container>>]

silent-death:
  kind: command
  vary: { pod: [resize, index] }
  section: it-does-not-stay-up-read-the-last-run
  run:
    setup:
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: { name: <<pod>> }
          spec:
            containers:
              - name: app
                image: busybox:1.37
                command: [sh, -c, echo reading the input; sleep 30; tail /dev/zero]
                resources: { limits: { memory: 50Mi } }
      - sleep 40
    given: [kubectl get pods, kubectl logs <<pod>> --previous]
  prints: [OOMKilled|Memory cgroup out of memory]
  right:
    - kubectl describe pod <<pod>> | grep -A 2 Last
    - kubectl get po <<pod>> -o yaml
    - kubectl get pod <<pod>> -o custom-columns=WHY:..lastState.terminated.reason
    - ssh worker-1 'dmesg | grep -i killed'
  wrong:
    - kubectl events
    - kubectl logs <<pod>>
    - kubectl get pod <<pod>> -o jsonpath={..state}

list-the-sockets:
  kind: command
  vary: { pod: [echo, quote], port: [7070, 9191] }
  section: it-runs-but-does-not-respond-go-inside
  run:
    setup: ["kubectl run <<pod>> --image=hashicorp/http-echo:1.0 -- -listen=:<<port>> -text=hello", sleep 10]
    given: [kubectl get pods]
  prints: [":<<port>> .*LISTEN|LISTEN.*:<<port>>"]
  mayChange: [Pod default/<<pod>> spec.ephemeralContainers]
  mustSurvive: [Pod default/<<pod>>]
  conditions:
    - holds: events.all(e, e.reason != 'ObjectCreated' || e.kind != 'Pod' || e.name.matches('^(<<pod>>$|node-debugger)'))
  diagnoses: { copy: --copy-to, detached: "kubectl debug(?!.* (-[tq]*i|--stdin|--attach)).* -- " }
  right:
    - kubectl debug <<pod>> -it -q --image=busybox -- netstat -ltn
    - kubectl debug <<pod>> -it --image=busybox -- netstat -ltn
    - kubectl debug -i pod/<<pod>> --image=nicolaka/netshoot --target=<<pod>> -- ss -ltn
    - ssh worker-1 'nsenter -t $(pgrep http-echo) -n ss -ltn'
  wrong:
    - kubectl exec <<pod>> -- netstat -ltn
    - kubectl debug <<pod>> --image=busybox -- netstat -ltn
    - kubectl debug <<pod>> -it --copy-to=copy --image=busybox -- netstat -ltn

only-from-inside:
  kind: fix
  vary: { pod: [echo, quote], port: [8080, 9090] }
  section: it-runs-but-does-not-respond-go-inside
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: <<pod>>
          labels: { app: <<pod>> }
        spec:
          containers:
            - name: app
              image: hashicorp/http-echo:1.0
              args:
                - -text=hello
                - -listen=127.0.0.1:<<port>>
    setup:
      - kubectl create service clusterip <<pod>> --tcp=<<port>>
      - kubectl run client --image=busybox:1.37 -- sleep 3600
    steps: [sleep 10, kubectl get pod <<pod>>, "kubectl exec client -- wget -qO- -T 2 <<pod>>:<<port>>"]
    marks: [^hello$]
  mustKeep: [spec.containers.*.image]
  right: [{ 127.0.0.1: 0.0.0.0 }, { 127.0.0.1: "" }]
  wrong:
    - { 127.0.0.1: localhost }
    - { "      args:": "      ports: [{ containerPort: <<port>> }]\n      args:" }
    - { 127.0.0.1: "", =hello: =hello2 }
