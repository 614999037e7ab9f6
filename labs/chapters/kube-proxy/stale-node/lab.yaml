schema: workbook.lab/v2
version: 3
seed: 223
answer: commands
kind: fault injection
claims: [000-13, 003-71, 003-79, 003-82, 004-76]
cluster: { addOns: [kubeadm] }
setUp:
  - kubectl create deployment shop --image=workbook.example/web-app:1.0 --port=8080 --replicas=4
  - kubectl create service clusterip shop --tcp=80:8080 --clusterip=10.96.0.80
  - kubectl label nodes --all proxy=on
  - kubectl patch daemonset kube-proxy -n kube-system -p '{"spec":{"template":{"spec":{"nodeSelector":{"proxy":"on"}}}}}'
  - sleep 12
  - kubectl label node worker-1 proxy-
  - sleep 3
  - kubectl delete $(kubectl get pods -l app=shop -o name | head -2) --now
  - sleep 5
mayChange:
  - Node worker-1 metadata.labels
  - Node worker-2 metadata.labels.proxy
  - DaemonSet kube-system/kube-proxy
durationSeconds: 8

predictions:
  - id: fails
    kind: table
    rows: [worker-1, worker-2]
    columns:
      - { id: share, kind: number, unit: percent }
  - id: still
    kind: table
    rows: [pod-address, new-service]
    columns:
      - { id: works, kind: choice, options: [yes, no] }

runs:
  - each: [worker-1, worker-2]
    steps:
      - { show: kubectl get pods -o wide }
      - ssh <<id>> 'iptables-save -t nat | grep default/shop | grep DNAT'
      - observe: fails/<<id>>/share
        cel: >-
          [stdout.findAll("10\\.244\\.[\\d.]+")].map(targets,
            100 * size(targets.filter(address, !(address in owners))) / size(targets))[0]
  - each:
      pod-address:
        - { show: kubectl get pods -o wide }
        - ssh worker-1 "curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' $(kubectl get pods -o jsonpath={.items[0].status.podIP}):8080"
      new-service:
        - kubectl expose deployment shop --name=second --port=80 --target-port=8080 --cluster-ip=10.96.0.81
        - sleep 3
        - ssh worker-1 "curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' 10.96.0.81"
    steps:
      - <<value>>
      - { observe: still/<<id>>/works, cel: exitCode == 0 }

replayPictures:
  - { view: journey, for: [repaired] }

picture:
  view: endpoints
  service: shop
  nodes: [worker-1, worker-2]
  facts:
    proxy:
      source: pods
      value: kube-proxy*worker-2
      lacks: kube-proxy*worker-1
      look: kubectl get pods -n kube-system -o wide
      hides: [node worker-1]
    selector:
      source: [daemonsets, pods]
      value: proxy=on
      look: kubectl get daemonsets -n kube-system
      hides: [node worker-1]

checks:
  - id: fails
    points: 3
    prediction: fails
    tolerance: { share: 5 }
    diagnoses:
      - { cell: worker-1/share, answer: 100, message: all, misconception: kube-proxy/dead-cuts-all }
      - { cell: worker-1/share, answer: 0, message: none, misconception: kube-proxy/dead-harms-nobody }
  - id: still
    points: 2
    prediction: still
    diagnoses:
      - cell: pod-address/works
        answer: no
        message: carried
        misconception: kube-proxy/carries-pod-traffic
      - { cell: new-service/works, answer: yes, message: known, misconception: kube-proxy/dead-harms-nobody }
  - id: repaired
    points: 4
    conditions:
      - message: repaired/all
        command: &from-worker-1 ssh worker-1 'for i in $(seq 12); do curl -s -m 1 -o /dev/null 10.96.0.80 || echo lost; done'
        cel: size(stdout.findAll("lost")) < 12
      - command: *from-worker-1
        cel: stdout == ""
        observed: size(stdout.findAll("lost"))
      - message: repaired/stale
        after: &new-service
          - kubectl expose deployment shop --name=unseen --port=80 --target-port=8080 --cluster-ip=10.96.200.81
          - sleep 3
        connection: { from: worker-1, to: 10.96.200.81, port: 80 }
  - id: neighbour
    guard: true
    critical: true
    conditions:
      - command: ssh worker-2 'for i in $(seq 12); do curl -s -m 1 -o /dev/null 10.96.0.80 || echo lost; done'
        cel: stdout == ""
      - message: neighbour/stale
        after: *new-service
        connection: { from: worker-2, to: 10.96.200.81, port: 80 }
