control-plane-down:
  kind: predict-run
  claims: [000-09, 000-15]
  experiment: components-control-plane-down
  options: [stopped, answered, unwatched]
  right: answered
  misconceptions: { stopped: control-plane-keeps-pods-alive, unwatched: controllers-restart-containers }
  section: static-pods
  run:
    files: &probed
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          terminationGracePeriodSeconds: 2
          containers:
            - name: app
              image: workbook.example/web-app:1.0
              livenessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 5 }
    setup: [kubectl apply -f pod.yaml, kubectl run healthy --image=workbook.example/web-app:1.0, sleep 10]
    steps:
      - stop: [control-plane/kube-apiserver, control-plane/kube-scheduler, control-plane/*-controller]
      - &hang { faults: [{ kind: container, namespace: default, pod: app, change: hang }] }
      - kubectl get pods
      - ssh worker-1 curl -sI <<pod/healthy>>:8080 | head -1
      - sleep 30
      - ssh worker-1 crictl ps
    marks: [200 OK, Running +app +1]

without-etcd:
  kind: predict-run
  claims: [000-12, 000-14, 004-12]
  experiment: components-proxies-without-etcd
  options: [stopped, frozen, follow]
  right: follow
  misconceptions: { stopped: etcd-finds-services, frozen: proxy-polls-etcd }
  section: the-control-plane-and-the-nodes
  run:
    setup: &busy-shop
      - &create kubectl create deployment shop --image=gcr.io/google-samples/hello-app:1.0
      - &expose kubectl expose deployment shop --port=80 --target-port=8080
      - sleep 10
      - faults:
          - kind: traffic
            client:
              { name: users, to: { service: shop }, exchange: { kind: http, port: 80, path: / }, ratePerSecond: 10 }
      - sleep 2
    steps:
      - disconnect: { these: [worker-1/kubelet, worker-1/kube-proxy], from: [control-plane/etcd] }
      - kubectl delete pod <<podOf/shop>>
      - sleep 8
      - &call ssh worker-1 curl -sS <<service/shop>>
    marks: [Hostname]
    picture: &replacement { view: relay, label: delete }
    givenPicture: { view: requests, apps: [{ name: shop }], requests: [{ service: shop }], height: 170 }

without-api:
  kind: predict-run
  claims: [000-14]
  experiment: components-proxies-without-api
  options: [frozen, follow, stopped]
  right: frozen
  misconceptions: { follow: proxy-polls-etcd, stopped: proxy-carries-traffic }
  section: kube-proxy
  run:
    setup: *busy-shop
    steps:
      - disconnect: { these: [worker-1/kube-proxy], from: [control-plane/kube-apiserver] }
      - sleep 60
      - *call
      - kubectl delete pod <<podOf/shop>>
      - sleep 8
      - *call
    marks: [Hello, "curl: "]
    picture: *replacement
    givenPicture: { view: requests, apps: [{ name: shop }], requests: [{ service: shop }], height: 170 }

names-down:
  kind: predict-run
  claims: [000-17]
  experiment: components-without-names
  options: [answered, lost, stale]
  right: answered
  misconceptions: { lost: names-carry-traffic, stale: proxy-carries-traffic }
  section: add-ons
  run:
    setup: [*create, *expose, kubectl run client --image=curlimages/curl:8.16.0 --command -- sleep 3600; sleep 10]
    steps:
      - stop: [control-plane/coredns]
      - sleep 300
      - kubectl exec client -- curl -sS -m 3 shop
      - kubectl exec client -- curl -sS <<service/shop>>
    marks: ["(?i)resolv", Hello]
    picture: { view: journey, packet: TCP }
    givenPicture: { view: requests, apps: [{ name: shop }], requests: [{ service: shop }], height: 170 }

proxies-dead:
  kind: predict-run
  claims: [000-13]
  experiment: components-proxies-dead-pod-ip
  options: [lost, answered, one-node]
  right: answered
  misconceptions: { lost: proxy-is-the-network, one-node: proxy-carries-traffic }
  section: kube-proxy#when-kube-proxy-stops

bare-pod:
  claims: [000-10]
  experiment: components-controllers-dead
  options: [runs, pending, refused]
  right: runs
  misconceptions: { pending: controllers-place-pods, refused: controllers-place-pods }
  section: follow-one-deployment
  run:
    setup: [sleep 10]
    steps:
      [
        &no-controllers { stop: [control-plane/*-controller] },
        kubectl run bare --image=nginx:1.27,
        sleep 10,
        kubectl get pod bare,
      ]
    marks: [1/1 +Running]
    picture: { view: relay, label: Pod, follow: [kube-apiserver, etcd, kube-scheduler, kubelet] }

kubelets-dead:
  claims: [000-15]
  experiment: components-kubelets-dead
  options: [restarted, replaced, hangs-on]
  right: hangs-on
  misconceptions: { restarted: controllers-restart-containers, replaced: control-plane-keeps-pods-alive }
  section: what-it-delegates
  run:
    files: *probed
    setup: [kubectl apply -f pod.yaml, sleep 10, { stop: [worker-1/kubelet] }, *hang]
    steps: [sleep 60, ssh worker-1 crictl ps, "ssh worker-1 curl -sS -m 2 <<pod/app>>:8080"]
    marks: [Running +app +0, timed out]

logs:
  kind: predict-run
  claims: [004-13]
  experiment: components-logs-without-kubelet
  options: [both, only-get, neither]
  right: only-get
  misconceptions: { both: api-server-calls-nobody, neither: scheduler-calls-nodes }
  section: what-keeps-working

scale-apart:
  claims: [004-11]
  experiment: components-controllers-without-scheduler
  options: [ready, pending, late]
  right: ready
  misconceptions: { pending: controllers-talk-to-each-other, late: api-server-pushes }
  section: the-control-plane-and-the-nodes

leases:
  kind: number
  claims: [000-16]
  experiment: components-lease-renewals
  unit: count
  right: 60
  tolerance: 2
  misconceptions: [[10, status-every-time], [600, status-every-time]]
  section: kubelet

watch-direction:
  claims: [004-13]
  source: https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/
  options: [to-api, from-api, to-etcd]
  right: to-api
  misconceptions: { from-api: api-server-pushes, to-etcd: proxy-polls-etcd }
  section: the-control-plane-and-the-nodes

cloud-balancer:
  claims: [000-10, 004-02]
  asks: recall
  source: https://kubernetes.io/docs/concepts/architecture/cloud-controller/
  options: [kube-proxy, api-server, cloud-controller-manager]
  right: cloud-controller-manager
  misconceptions: { kube-proxy: proxy-is-the-network, api-server: api-server-pushes }
  section: in-and-out#who-creates-the-load-balancer

component-statuses:
  claims: [004-14]
  asks: recall
  experiment: components-component-statuses
  options: [fine, deprecated, gone]
  right: deprecated
  misconceptions: { fine: componentstatuses-is-health, gone: componentstatuses-is-health }
  section: troubleshooting

jobs:
  kind: match
  claims: [000-09, 000-11, 000-13, 000-15, 004-02, 004-03, 004-04]
  source: https://kubernetes.io/docs/concepts/overview/components/
  left: [api-server, etcd, scheduler, kubelet, kube-proxy]
  options: [door, memory, place, run, rules]
  pairs: { api-server: door, etcd: memory, scheduler: place, kubelet: run, kube-proxy: rules }
  misconception: scheduler-calls-nodes
  section: the-control-plane-and-the-nodes

by-hand:
  claims: [000-08]
  experiment: components-same-without-kubectl
  options: [refused, same, other]
  right: same
  misconceptions: { refused: kubectl-is-special, other: kubectl-is-special }
  section: follow-one-deployment

mirror-deleted:
  source: https://kubernetes.io/docs/concepts/workloads/pods/static-pods/
  options: [keeps-running, stops, moves]
  right: keeps-running
  section: pod-creation#static-pods

stuck-scale:
  source: https://kubernetes.io/docs/concepts/overview/components/
  options: [scheduler, manager, kubelet]
  right: manager
  section: follow-one-deployment
  run:
    setup: [kubectl create deployment cart --image=nginx:1.27 --replicas=2; sleep 25]
    steps: [*no-controllers, kubectl scale deployment cart --replicas=4, sleep 30, kubectl get replicasets]
    marks: ['^cart-\w+ +2 +2']
    picture: { view: relay, label: replicas=4 }

assigned-but-pending:
  source: https://kubernetes.io/docs/concepts/overview/components/
  options: [scheduler, proxy, kubelet]
  right: kubelet
  section: find-the-missing-step

one-node-is-stale:
  options: [dns, proxy, kubelet]
  right: proxy
  section: kube-proxy
  run:
    cluster: { workers: 2 }
    setup:
      - kubectl cordon worker-2; kubectl run client --image=busybox:1.37 -- sleep 3600
      - kubectl create deployment cart --image=nginx:1.27; kubectl expose deployment cart --port=80 --cluster-ip=10.97.136.166; sleep 10
      - kubectl uncordon worker-2
      - faults:
          - kind: traffic
            client:
              { name: users, to: { service: cart }, exchange: { kind: http, port: 80, path: / }, ratePerSecond: 10 }
      - sleep 2
    steps:
      - stop: [worker-1/kube-proxy]
      - kubectl rollout restart deployment cart
      - sleep 15
      - kubectl exec client -- wget -qO- cart
    marks: ['10\.97\.136\.166\): No route to host']
    picture: { view: relay, label: rollout }

ask-the-runtime:
  kind: command
  section: container-runtime
  vary: { pod: [orders, search], node: [worker-2, worker-1] }
  run:
    cluster: { workers: 2 }
    setup:
      - kubectl run <<pod>> --image=nginx:1.27 --overrides='{"spec":{"nodeName":"<<node>>"}}'; sleep 10
      - stop: [control-plane/kube-apiserver]
    given: [kubectl get pods]
  prints: ['Running +<<pod>>|<<pod>>\s+Running|CONTAINER_RUNNING|nginx: master|^(\w* +)?\d+ .*\bnginx\b']
  diagnoses: { sandbox: crictl pods }
  limits: [{ command: ssh <<node>> crictl ps -a, cel: "!stdout.contains('Exited')" }]
  right:
    - ssh <<node>> crictl ps
    - ssh <<node>> sudo crictl ps -a --name <<pod>>
    - ssh <<node>> 'crictl inspect $(crictl ps -q --name <<pod>>) | jq .status.state'
    - ssh <<node>> 'crictl ps --state running --pod $(crictl pods -q --name <<pod>>)'
    - ssh <<node>> pgrep -a nginx
    - ssh <<node>> 'ps aux | grep nginx'
    - ssh <<node>> crictl --runtime-endpoint unix:///run/containerd/containerd.sock ps
  wrong:
    - kubectl describe pod <<pod>>
    - ssh <<node>> crictl images
    - ssh <<node>> crictl pods
    - ssh <<node>> crictl pods | sed s/Ready/Running/
    - ssh <<node>> crictl ps --state exited
    - ssh <<node>> 'crictl ps; crictl stop $(crictl ps -q)'
    - ssh <<node>> crictl images | grep nginx
    - ssh <<node>> 'ps aux | grep nginx | grep grep'
    - ssh <<node>> journalctl -u kubelet

bring-it-back:
  kind: command
  section: what-happens-when-a-component-stops
  vary: { missing: [kube-scheduler, kube-controller-manager] }
  run:
    cluster: { kubeadm: true }
    setup:
      - sleep 12; ssh control-plane mv /etc/kubernetes/manifests/<<missing>>.yaml /root; sleep 5
      - kubectl create deployment web --image=nginx:1.27; sleep 2
    given: ["kubectl get deployments,pods", ssh control-plane ls /root]
    steps: [kubectl rollout status deployment/web --timeout=50s, kubectl get pods]
    marks: [1/1 +Running]
    picture: &stations { view: components, deployment: web, node: worker-1 }
    givenPicture: *stations
  mayChange: ["File control-plane:/etc/kubernetes/manifests/<<missing>>.yaml"]
  conditions: [{ object: pod/<<missing>>-control-plane, namespace: kube-system }]
  limits: [{ object: pod/<<missing>>-control-plane, namespace: kube-system, cel: "!json.contains('admin.conf')" }]
  right:
    - ssh control-plane mv /root/<<missing>>.yaml /etc/kubernetes/manifests
    - ssh control-plane 'sudo cp /root/*.yaml /etc/kubernetes/manifests/'
    - ssh control-plane ln -s /root/<<missing>>.yaml /etc/kubernetes/manifests/
  wrong:
    [
      ssh control-plane mv /root/<<missing>>.yaml /etc/kubernetes,
      "ssh control-plane 'sed -i /path:/s/[a-z-]*[.]conf/admin.conf/ /root/*.yaml; mv /root/*.yaml /etc/kubernetes/manifests'",
    ]

without-a-scheduler:
  kind: fix
  section: scheduler
  vary: { pod: [rescue, toolbox], old: [worker-3, worker-7] }
  run:
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: <<pod>> }
        spec:
          restartPolicy: Never
          containers:
            - name: shell
              image: busybox:1.37
              command: [sleep, "3600"]
    setup: [{ stop: [control-plane/kube-scheduler] }]
    given: [kubectl get nodes]
    steps: [sleep 8, kubectl get pods]
    marks: [^<<pod>> +1/1 +Running]
    picture: { view: nodes, apps: [{ name: <<pod>> }], height: 160 }
  conditions: [{ after: [sleep 600], command: kubectl get pod <<pod>>, contains: Running }]
  right:
    - { "spec:": "spec:\n  nodeName: worker-1" }
    - { "spec:": "spec:\n  nodeName: worker-1", busybox: docker.io/library/busybox }
  wrong:
    - { "spec:": "spec:\n  nodeSelector: { kubernetes.io/hostname: worker-1 }" }
    - { "spec:": "spec:\n  nodeName: <<old>>" }
    - { "spec:": "spec:\n  nodeName: worker-1", <<pod>>: other }
    - { "spec:": "spec:\n  nodeName: control-plane" }
    - { "spec:": "spec:\n  nodeName: worker-1\n  activeDeadlineSeconds: 30" }
    - { "spec:": "spec:\n  nodeName: worker-1\n  activeDeadlineSeconds: 900" }
