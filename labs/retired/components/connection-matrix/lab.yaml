schema: workbook.lab/v2
seed: 22
answer: predictions
kind: ordering
claims: [000-12, 000-14, 004-11, 004-12, 004-13]
reducedCluster: true
apply: [kubectl apply -f app.yaml]
settleSeconds: 30
settledWhen: ready.shop == 1
durationSeconds: 1

predictions:
  - id: matrix
    kind: table
    rows: [place, scale, logs, follow]
    columns:
      - { id: scheduler-api, kind: mark }
      - { id: controllers-api, kind: mark }
      - { id: kubelet-api, kind: mark }
      - { id: proxy-api, kind: mark }
      - { id: scheduler-kubelet, kind: mark }
      - { id: controllers-scheduler, kind: mark }
      - { id: proxy-etcd, kind: mark }
      - { id: kubelet-etcd, kind: mark }

runs:
  # A connection is needed if the operation fails without it.
  - each: &connections
      scheduler-api:
        these: &scheduler [control-plane/kube-scheduler]
        from: &api [control-plane/kube-apiserver]
      controllers-api:
        these: &controllers
          - control-plane/deployment-controller
          - control-plane/replica-set-controller
          - control-plane/endpoint-slice-controller
        from: *api
      kubelet-api:
        these: &kubelets [worker-1/kubelet, worker-2/kubelet]
        from: *api
      proxy-api:
        these: &proxies [worker-1/kube-proxy, worker-2/kube-proxy]
        from: *api
      scheduler-kubelet: { these: *scheduler, from: *kubelets }
      controllers-scheduler: { these: *controllers, from: *scheduler }
      proxy-etcd: { these: *proxies, from: [control-plane/etcd] }
      kubelet-etcd: { these: *kubelets, from: [control-plane/etcd] }
    steps:
      - disconnect: { these: [<<these>>], from: [<<from>>] }
      - kubectl apply -f visitor.yaml
      - sleep 15
      - show: kubectl get pods -o wide
      - observe: matrix/place/<<id>>
        cel: '!cluster.pods.exists(p, p.metadata.name == "visitor" && p.status.phase == "Running")'
  - each: *connections
    steps:
      - disconnect: { these: [<<these>>], from: [<<from>>] }
      - kubectl scale deployment shop --replicas=2
      - sleep 15
      - show: kubectl get pods -o wide
      - { observe: matrix/scale/<<id>>, cel: ready.shop != 2 }
  - each: *connections
    steps:
      - disconnect: { these: [<<these>>], from: [<<from>>] }
      - kubectl logs <<podOf/shop>>
      - { observe: matrix/logs/<<id>>, cel: exitCode != 0 }
  - each: *connections
    steps:
      - disconnect: { these: [<<these>>], from: [<<from>>] }
      - kubectl delete pod -l app=shop --wait=false
      - sleep 15
      - faults:
          - kind: traffic
            client:
              name: customer
              to: { service: default/shop }
              exchange: { kind: http, port: 80, path: / }
              ratePerSecond: 10
      - sleep 5
      - show: kubectl get pods -o wide
      - observe: matrix/follow/<<id>>
        cel: >-
          ready.shop != 1 || traffic.customer.requests == 0 || traffic.customer.failed > 0 ||
          cluster.pods.exists(p, p.metadata.name == "<<podOf/shop>>" && !has(p.metadata.deletionTimestamp))

checks:
  - id: place
    points: 2
    prediction: matrix
    rows: [place]
    diagnoses:
      - cell: place/scheduler-kubelet
        answer: yes
        message: scheduler-kubelet
        misconception: components/scheduler-calls-nodes
      - cell: place/controllers-scheduler
        answer: yes
        message: controllers-scheduler
        misconception: components/controllers-talk-to-each-other
      - cell: place/proxy-etcd
        answer: yes
        message: proxy-etcd
        misconception: components/proxy-polls-etcd
      - cell: place/kubelet-etcd
        answer: yes
        message: kubelet-etcd
        misconception: components/proxy-polls-etcd
  - id: scale
    points: 2
    prediction: matrix
    rows: [scale]
    diagnoses:
      - cell: scale/scheduler-kubelet
        answer: yes
        message: scheduler-kubelet
        misconception: components/scheduler-calls-nodes
      - cell: scale/controllers-scheduler
        answer: yes
        message: controllers-scheduler
        misconception: components/controllers-talk-to-each-other
      - cell: scale/proxy-etcd
        answer: yes
        message: proxy-etcd
        misconception: components/proxy-polls-etcd
      - cell: scale/kubelet-etcd
        answer: yes
        message: kubelet-etcd
        misconception: components/proxy-polls-etcd
  - id: logs
    points: 2
    prediction: matrix
    rows: [logs]
    diagnoses:
      - cell: logs/scheduler-kubelet
        answer: yes
        message: scheduler-kubelet
        misconception: components/scheduler-calls-nodes
      - cell: logs/controllers-scheduler
        answer: yes
        message: controllers-scheduler
        misconception: components/controllers-talk-to-each-other
      - cell: logs/proxy-etcd
        answer: yes
        message: proxy-etcd
        misconception: components/proxy-polls-etcd
      - cell: logs/kubelet-etcd
        answer: yes
        message: kubelet-etcd
        misconception: components/proxy-polls-etcd
      - cell: logs/kubelet-api
        answer: no
        message: nothing
        misconception: components/api-server-calls-nobody
  - id: follow
    points: 2
    prediction: matrix
    rows: [follow]
    diagnoses:
      - cell: follow/scheduler-kubelet
        answer: yes
        message: scheduler-kubelet
        misconception: components/scheduler-calls-nodes
      - cell: follow/controllers-scheduler
        answer: yes
        message: controllers-scheduler
        misconception: components/controllers-talk-to-each-other
      - cell: follow/proxy-etcd
        answer: yes
        message: proxy-etcd
        misconception: components/proxy-polls-etcd
      - cell: follow/kubelet-etcd
        answer: yes
        message: kubelet-etcd
        misconception: components/proxy-polls-etcd
