schema: workbook.lab/v2
version: 2
seed: 21
answer: predictions
kind: fault injection
claims: [000-17, 000-09, 000-10, 000-11, 000-13, 000-15, 004-02, 004-03, 004-04]
reducedCluster: true
apply: [kubectl apply -f app.yaml]
settleSeconds: 30
settledWhen: ready.shop == 2
durationSeconds: 20
faults: [{ id: kill, atSeconds: 1, steps: [{ stop: [control-plane/kube-apiserver] }] }]

predictions:
  - id: effects
    kind: table
    rows: [api-server, etcd, scheduler, controller-manager, kubelets, kube-proxies, coredns]
    columns:
      - { id: created, kind: choice, options: [yes, no] }
      - { id: replaced, kind: choice, options: [yes, no] }
      - { id: restarted, kind: choice, options: [yes, no] }
      - { id: answered, kind: choice, options: [yes, no] }
      - { id: named, kind: choice, options: [yes, no] }

runs:
  # Each column has a run of its own, so that one test cannot disturb another.
  - each: &components
      api-server: [control-plane/kube-apiserver]
      etcd: [control-plane/etcd]
      scheduler: [control-plane/kube-scheduler]
      # In a real cluster, these are loops of one process.
      controller-manager:
        - control-plane/deployment-controller
        - control-plane/replica-set-controller
        - control-plane/endpoint-slice-controller
        - control-plane/garbage-collector-controller
      kubelets: [worker-1/kubelet, worker-2/kubelet]
      kube-proxies: [worker-1/kube-proxy, worker-2/kube-proxy]
      coredns: [control-plane/coredns]
    steps:
      - stop: [<<value>>]
      - kubectl apply -f visitor.yaml --request-timeout=2s
      - sleep 20
      - show: kubectl get pods -o wide --request-timeout=2s
      - observe: effects/<<id>>/created
        cel: cluster.pods.exists(p, p.metadata.name == "visitor" && p.status.phase == "Running")
  - each: *components
    steps:
      - stop: [<<value>>]
      - kubectl delete pod <<podOf/shop>> --wait=false --request-timeout=2s
      - sleep 20
      - show: kubectl get pods -o wide --request-timeout=2s
      - observe: effects/<<id>>/replaced
        cel: >-
          ready.shop == 2 && cluster.pods.all(p, p.metadata.name != "<<podOf/shop>>" || has(p.metadata.deletionTimestamp))
  - each: *components
    steps:
      - stop: [<<value>>]
      - faults: [{ kind: container, namespace: default, pod: <<podOf/shop>>, change: hang }]
      # A hung process also uses up its grace period of 30 s.
      - until: &restarted events.exists(e, e.reason == "Started" && e.name == "<<podOf/shop>>")
        limitSeconds: 40
      - show: ssh <<nodeOf/shop>> crictl ps -a
      - { observe: effects/<<id>>/restarted, cel: *restarted }
  - each: *components
    steps:
      - faults:
          - kind: traffic
            client:
              name: customers
              to: { service: default/shop }
              exchange: { kind: http, port: 80, path: / }
              ratePerSecond: 10
      - sleep 2
      - stop: [<<value>>]
      - sleep 20
      # At most 21 of the requests are from before the stop.
      - observe: effects/<<id>>/answered
        cel: traffic.customers.requests > 21 && traffic.customers.failed == 0
  - each: *components
    steps:
      # The first lookup makes CoreDNS read the Services, as it has in any cluster that is in use.
      - ssh worker-1 'crictl exec $(crictl ps -q | head -1) nslookup shop.default.svc.cluster.local'
      - stop: [<<value>>]
      - ssh worker-1 'crictl exec $(crictl ps -q | head -1) nslookup shop.default.svc.cluster.local'
      - observe: effects/<<id>>/named
        cel: stdout.contains("Name:\tshop.default.svc.cluster.local")

replayPictures:
  - { view: relay, label: apply, for: [effects/api-server/created, effects/etcd/created, effects/scheduler/created] }
  - {
      view: relay,
      label: delete,
      for:
        [
          effects/api-server/replaced,
          effects/etcd/replaced,
          effects/scheduler/replaced,
          effects/controller-manager/replaced,
        ],
    }

checks:
  - id: created
    points: 2
    prediction: effects
    columns: [created]
    diagnoses:
      - cell: controller-manager/created
        answer: no
        message: created-controller-manager
        misconception: components/controllers-place-pods
      - cell: kube-proxies/created
        answer: no
        message: created-kube-proxies
        misconception: components/proxy-is-the-network
  - id: replaced
    points: 2
    prediction: effects
    columns: [replaced]
    diagnoses:
      - cell: controller-manager/replaced
        answer: yes
        message: replaced-controller-manager
        misconception: components/kubelet-replaces-pods
      - cell: scheduler/replaced
        answer: yes
        message: replaced-scheduler
        misconception: components/controllers-place-pods
  - id: restarted
    points: 2
    prediction: effects
    columns: [restarted]
    diagnoses:
      - cell: api-server/restarted
        answer: no
        message: restarted-api-server
        misconception: components/control-plane-keeps-pods-alive
      - cell: controller-manager/restarted
        answer: no
        message: restarted-controller-manager
        misconception: components/controllers-restart-containers
      - cell: scheduler/restarted
        answer: no
        message: restarted-scheduler
        misconception: components/control-plane-keeps-pods-alive
  - id: answered
    points: 2
    prediction: effects
    columns: [answered]
    diagnoses:
      - cell: api-server/answered
        answer: no
        message: answered-api-server
        misconception: components/control-plane-keeps-pods-alive
      - cell: etcd/answered
        answer: no
        message: answered-etcd
        misconception: components/etcd-finds-services
      - cell: kube-proxies/answered
        answer: no
        message: answered-kube-proxies
        misconception: components/proxy-carries-traffic
      - cell: coredns/answered
        answer: no
        message: answered-coredns
        misconception: components/names-carry-traffic
  - id: named
    points: 2
    prediction: effects
    columns: [named]
    diagnoses:
      - cell: api-server/named
        answer: no
        message: named-api-server
        misconception: components/control-plane-keeps-pods-alive
      - { cell: etcd/named, answer: no, message: named-etcd, misconception: components/etcd-finds-services }
