special-container:
  claims: [000-39]
  asks: recall
  source: https://kubernetes.io/docs/concepts/workloads/pods/
  options: [volume, sandbox, first]
  right: sandbox
  misconceptions: { volume: a-volume-runs, first: containers-have-their-own-ip }
  section: the-sandbox-holds-the-pod-together

processes:
  kind: predict-run
  claims: [000-44]
  experiment: pods-processes
  options: [all, node, own]
  right: own
  misconceptions: { all: pid-is-shared, node: pid-is-shared }
  section: processes-are-private-unless-you-share-them
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          containers:
            - { name: app, image: "nginx:1.27" }
            - { name: side, image: "busybox:1.37", command: [sleep, "3600"] }
    setup: &applied [kubectl apply -f pod.yaml, sleep 10]
    given: [cat pod.yaml]
    steps: [kubectl get pod app, kubectl exec app -c side -- ps]
    marks: { own: " 1 root +sleep", all: nginx }
    givenPicture: { view: rooms }

pid-one:
  kind: predict-output
  claims: [000-44]
  experiment: pods-processes-shared
  options: [pause, app, own]
  right: pause
  misconceptions: { app: pid-is-shared, own: pid-is-shared }
  section: the-sandbox-holds-the-pod-together

volume:
  claims: [000-48, 001-77]
  experiment: pods-volume
  options: [yes, no, read-only]
  right: no
  misconceptions: { yes: volumes-are-everywhere, read-only: volumes-are-everywhere }
  section: volumes-are-shared-by-choice

bare-deleted:
  claims: [000-49]
  experiment: pods-bare-deleted
  options: [nobody, somebody, kubelet]
  right: nobody
  misconceptions: { somebody: somebody-restores-it, kubelet: somebody-restores-it }
  section: first-steps#summary

exit-zero:
  kind: predict-run
  claims: [000-50]
  experiment: pods-exit-zero
  options: [succeeded, removed, restarted]
  right: restarted
  misconceptions: { succeeded: exit-ends-the-pod, removed: exit-ends-the-pod }
  section: what-a-restart-keeps
  run:
    steps: [kubectl run app --image=busybox:1.37 -- sleep 2, sleep 60, kubectl get pod app]
    marks: ['^app +\S+ +\w+ +[2-9]']
    picture: { view: lifelines, height: 200 }

exit-zero-never:
  kind: predict-output
  claims: [000-50]
  experiment: pods-exit-zero-never
  options: [running, succeeded, completed]
  right: succeeded
  misconceptions: { running: exit-ends-the-pod, completed: exit-ends-the-pod }
  section: jobs#a-job-runs-a-pod-to-completion

scaled:
  kind: number
  claims: [001-74]
  experiment: pods-scaled
  facts: { replicas: 3 }
  unit: count
  right: 3
  misconceptions: [[1, containers-scale-alone]]
  variants:
    - { facts: { replicas: 2 }, unit: count, right: 2, misconceptions: [[1, containers-scale-alone]] }
    - { facts: { replicas: 5 }, unit: count, right: 5, misconceptions: [[1, containers-scale-alone]] }
  section: one-pod-or-two
  run:
    setup:
      - apply:
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - { name: web, image: "nginx:1.27" }
                  - { name: side, image: "busybox:1.37", command: [sleep, "3600"] }
    steps:
      - kubectl scale deployment shop --replicas=<<replicas>>
      - sleep 10
      - kubectl get pods -o custom-columns=POD:.metadata.name,CONTAINERS:.spec.containers[*].name
      - { observe: count, cel: "size(stdout.split('side')) - 1" }
    marks: ["side[^]*side"]

dead-node:
  kind: predict-run
  claims: [000-38, 000-49]
  experiment: pods-dead-node
  options: [moved, new-pod, nothing]
  right: new-pod
  misconceptions: { moved: pod-moves, nothing: somebody-restores-it }
  section: deployments#lost-pods-are-replaced

crash-ip:
  kind: predict-run
  claims: [003-70, 003-32]
  experiment: pods-crash-keeps-ip
  options: [same, new, none]
  right: same
  misconceptions: { new: crash-changes-the-ip, none: crash-changes-the-ip }
  section: the-sandbox-holds-the-pod-together
  run:
    setup:
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: { name: app }
          spec:
            containers:
              - name: app
                image: nginx:1.27
                readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 5, periodSeconds: 1 }
      - sleep 15
    given:
      - &address kubectl get pod app -o custom-columns=READY:..ready,RESTARTS:..restartCount,IP:.status.podIP
    steps: [kubectl exec app -- sh -c 'kill 1', sleep 3, *address, sleep 6, *address]
    marks: [^false +1 +10.244.0.2$, ^true +1 +10.244.0.2$]
    picture: { view: rooms }
    givenPicture: { view: rooms }

port-taken:
  kind: predict-run
  claims: [000-42, 000-45]
  experiment: pods-port-taken
  options: [both, none, one]
  right: one
  misconceptions: { both: containers-have-their-own-ip, none: containers-have-their-own-ip }
  section: one-address-means-one-set-of-ports
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          containers:
            - { name: app, image: "nginx:1.27" }
            - { name: second, image: "nginx:1.27" }
    steps: [kubectl apply -f pod.yaml, sleep 30, kubectl get pod app]
    marks: [1/2]
    picture: { view: rooms }

whose-name:
  claims: [000-52]
  experiment: pods-own-hosts-file
  options: [all, itself, nobody]
  right: itself
  misconceptions: { all: pod-name-resolves, nobody: pod-name-resolves }
  section: shared-memory

ready-needs-all:
  claims: [000-37]
  experiment: pods-ready-needs-all
  options: [refused, served, half]
  right: refused
  misconceptions: { served: containers-fail-alone, half: containers-fail-alone }
  section: one-address-means-one-set-of-ports
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          containers:
            - { name: app, image: "nginx:1.27" }
            - { name: side, image: "busybox:1.37", command: ["false"] }
    setup: [kubectl apply -f pod.yaml, kubectl label pod app app=app, kubectl expose pod app --port=80, sleep 30]
    given: [kubectl get pod app]
    steps: [kubectl describe service app | grep -E '^IP.\s|Endpoints', ssh worker-1 curl -sS <<service/app>>]
    marks: ["Endpoints: *$", "curl: .7"]
    givenPicture: { view: rooms }

who-shares:
  kind: match
  claims: [000-43, 000-45, 000-46, 000-47]
  source: https://kubernetes.io/docs/concepts/workloads/pods/
  left: [net, pid, uts, mnt]
  options: [pod, container]
  pairs: { net: pod, pid: container, uts: pod, mnt: container }
  misconception: pid-is-shared
  section: five-shared-resources

shared-memory:
  claims: [000-46]
  source: https://kubernetes.io/docs/concepts/workloads/pods/
  options: [pod, node, creator]
  right: pod
  section: shared-memory

two-volumes:
  source: https://kubernetes.io/docs/concepts/storage/volumes/
  options: [path, names, processes]
  right: names
  section: volumes-are-shared-by-choice

lost-uploads:
  source: https://kubernetes.io/docs/concepts/storage/volumes/
  options: [emptied, replaced, outside]
  right: outside
  section: what-a-restart-keeps
  run:
    files:
      app.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: app }
        spec:
          selector: { matchLabels: { app: app } }
          template:
            metadata: { labels: { app: app } }
            spec:
              volumes: [{ name: uploads, emptyDir: {} }]
              containers:
                - name: app
                  image: nginx:1.27
                  volumeMounts: [{ name: uploads, mountPath: /uploads }]
    setup:
      - kubectl apply -f app.yaml; sleep 10
      - kubectl exec deploy/app -- mkdir -p /data/uploads
    steps:
      - kubectl exec deploy/app -- touch /data/uploads/a.jpg /uploads/b.jpg
      - kubectl exec deploy/app -- sh -c 'kill 1'
      - sleep 5
      - kubectl exec deploy/app -- ls /data/uploads/a.jpg /uploads/b.jpg
    marks: [^/uploads/b.jpg, No such file]
    picture: { view: rooms, files: { app: [/data/uploads/a.jpg, /uploads/b.jpg] } }

stuck-at-init:
  source: https://kubernetes.io/docs/concepts/workloads/pods/init-containers/
  options: [settings, download, server]
  right: download
  section: init-containers

share-the-log:
  kind: fix
  section: volumes-are-shared-by-choice
  vary: { one: [output, logs], other: [input, spool] }
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          volumes:
            - { name: <<one>>, emptyDir: {} }
            - { name: <<other>>, emptyDir: {} }
          containers:
            - name: app
              image: nginx:1.27
              volumeMounts:
                - { name: <<one>>, mountPath: /out }
            - name: shipper
              image: busybox:1.37
              command: [sleep, "3600"]
              volumeMounts:
                - { name: <<other>>, mountPath: /in }
    steps:
      - sleep 10
      - kubectl exec app -c app -- sh -c 'echo started > /out/log'
      - kubectl exec app -c shipper -- cat /in/log
    marks: [^started]
    picture: { view: rooms, files: { app: [/out/log], shipper: [/in/log] } }
  conditions:
    - after: [kubectl exec app -c app -- sh -c 'echo more >> /out/log']
      command: kubectl exec app -c shipper -- cat /in/log
      contains: more
  right:
    - { "<<other>>, mountPath": "<<one>>, mountPath" }
    - { "<<one>>, mountPath": "<<other>>, mountPath" }
    - {
        "<<other>>, mountPath": "<<one>>, readOnly: true, mountPath",
        "    - name: shipper": "  initContainers:\n    - name: shipper\n      restartPolicy: Always",
      }
  wrong:
    - { "/in ": "/out " }
    - { "/in ": "/in, readOnly: true " }
    - { "<<other>>, emptyDir": "<<one>>, emptyDir" }
    - {
        "      command:": "      lifecycle: { postStart: { exec: { command: [sh, -c, echo started > /in/log] } } }\n      command:",
      }
    - { "<<other>>, mountPath: /in": "<<one>>, subPath: log, mountPath: /in/log" }
    - { "<<other>>, mountPath": "<<one>>, subPath: in, mountPath" }
    - {
        "<<other>>, mountPath": "<<one>>, mountPath",
        "      command:": "      livenessProbe: { tcpSocket: { port: 81 } }\n      command:",
      }

what-init-waits-for:
  kind: command
  section: init-containers
  vary: { pod: [prices, catalog], second: [download, migrate], host: [files, database] }
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: <<pod>> }
        spec:
          initContainers:
            - { name: settings, image: "busybox:1.37", command: [echo, done] }
            - name: <<second>>
              image: busybox:1.37
              command: [sh, -c, "until wget -q <<host>>; do sleep 30; done"]
          containers:
            - { name: app, image: "nginx:1.27" }
    setup: *applied
    given: [kubectl get pods]
    givenPicture: { view: rooms }
  prints: [bad address '<<host>>]
  right: [kubectl logs <<pod>> -c <<second>>, kubectl logs -f pod/<<pod>> --container=<<second>>]
  wrong:
    - kubectl logs <<pod>>
    - kubectl logs <<pod>> -c settings
    - kubectl exec <<pod>> -c <<second>> -- wget -q nowhere

call-the-neighbor:
  kind: command
  section: a-pod-is-a-small-host
  vary: { pod: [shop, wiki], port: [5678, 9090] }
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: <<pod>> }
        spec:
          containers:
            - name: server
              image: gcr.io/google-samples/hello-app:1.0
              env: [{ name: PORT, value: "<<port>>" }]
            - { name: side, image: "busybox:1.37", command: [sleep, "3600"] }
    setup: *applied
    given: [cat pod.yaml]
    picture:
      view: journey
      packet: TCP
      map:
        [{ name: <<pod>>, label: Pod <<pod>>, at: [0, 0.41], inside: { client: client, server: "server :<<port>>" } }]
    givenPicture: { view: rooms }
  prints: ["Hostname: <<pod>>"]
  sends: [^tcp .*:<<port>>$]
  conditions:
    - holds: commands[0].requests.exists(request, request.path.endsWith('/pods/<<pod>>/exec')) || commands[0].line.matches('crictl .*exec')
  right:
    - kubectl exec <<pod>> -c side -- wget -qO- localhost:<<port>>
    - kubectl exec -it <<pod>> -c side -- wget -O - http://127.0.0.1:<<port>>/
    - kubectl exec <<pod>> --container=side -- wget -qO- <<pod>>:<<port>>
    - kubectl exec <<pod>> -c side -- wget -qO- 0.0.0.0:<<port>>
    - ssh worker-1 'crictl exec $(crictl ps -q --name side) wget -qO- localhost:<<port>>'
  wrong:
    - kubectl exec <<pod>> -c side -- wget -qO- server:<<port>>
    - kubectl exec <<pod>> -c side -- wget -qO- localhost
    - kubectl exec <<pod>> -- wget -qO- localhost:<<port>>
    - kubectl debug <<pod>> -i --image=busybox -- wget -qO- localhost:<<port>>
    - ssh worker-1 curl -s $(kubectl get pod <<pod>> -o jsonpath={.status.podIP}):<<port>>
