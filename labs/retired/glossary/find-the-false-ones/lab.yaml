schema: workbook.lab/v2
seed: 372
answer: predictions
claims:
  - 000-28
  - 000-44
  - 000-52
  - 000-85
  - 000-87
  - 000-90
  - 003-19
  - 003-88
  - 003-94
  - 003-148
  - 003-181
  - 003-184
  - 003-191
  - 003-197
  - 003-200
  - 003-202
  - 004-58
simulatedOnly: answers
cluster: { nodes: { worker-2: { proxy: { mode: ipvs } } } }
reducedCluster: true
files: [services.yaml, pods.yaml]
setUp:
  - kubectl apply -f services.yaml
  - sleep 1
  - kubectl apply -f pods.yaml
  - kubectl wait --for=condition=Ready pods --all --timeout=30s
  - sleep 2
  - ssh worker-1 ping -c 1 192.168.64.4

predictions:
  - id: statements
    kind: table
    rows:
      - one-address
      - processes
      - pod-name
      - variables
      - same-port
      - every-change
      - bridge-learns
      - asks-for-service
      - no-nat
      - node-port
      - cable-ends
      - docker0
      - no-device
      - hash-table
      - chosen-mode
      - only-addresses
      - remembered
      - every-node
    columns:
      - { id: is, kind: choice, options: [right, wrong] }

runs:
  - each:
      one-address:
        steps:
          - kubectl exec cafe -c web -- hostname -i
          - kubectl exec cafe -c side -- hostname -i
        holds: results[0].stdout == stdout
      processes:
        steps: kubectl exec cafe -c side -- ps
        holds: stdout.contains("nginx")
      pod-name:
        steps: kubectl exec cafe -c side -- curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' shop-pod
        holds: exitCode == 0
      variables:
        steps:
          - { show: kubectl get services -A }
          - kubectl exec cafe -c side -- env | grep SERVICE_HOST
        holds: stdout.contains("FAR_SERVICE_HOST")
      same-port:
        steps:
          - { show: kubectl get pods -o wide }
          - kubectl exec cafe -c side -- curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' localhost
          - kubectl exec cafe -c side -- curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' 10.96.0.50
        holds: results.all(r, r.exitCode == 0)
      every-change:
        steps:
          - kubectl scale deployment bakery --replicas=2
          - sleep 1
          - kubectl get replicasets --no-headers
        holds: stdout.contains("\n")
      bridge-learns:
        steps:
          - ssh worker-1 bridge fdb show
          - kubectl exec cafe -c side -- curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' 10.244.0.99
          - ssh worker-1 bridge fdb show
        holds: size(stdout.findAll("(?m) master cni0 ?$")) == size(results[0].stdout.findAll("(?m) master cni0 ?$"))
      asks-for-service:
        steps:
          - kubectl exec cafe -c side -- curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' 10.96.0.50
          - { show: kubectl exec cafe -c side -- ip neigh }
        holds: packets.exists(p, p.kind == "ARP request" && p.destination == "10.96.0.50")
      no-nat:
        steps:
          - { show: kubectl get pods -o wide }
          - kubectl exec cafe -c side -- curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' <<pod/shop-pod>>
          - kubectl logs shop-pod --tail=1
        holds: owners[?stdout.find("\\S+")].orValue("") == "pod/cafe"
      node-port:
        steps:
          - { show: kubectl get ingresses }
          - curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' http://worker-1:30080/
        holds: exitCode != 0
      cable-ends:
        steps:
          - ssh worker-1 ip link add one type veth peer name two
          - ssh worker-1 ip link del one
          - ssh worker-1 ip link show two
        holds: exitCode != 0
      docker0:
        steps: ssh worker-1 ip -br link
        holds: stdout.contains("docker0")
      no-device:
        steps: ssh worker-1 ip -br addr
        holds: '!stdout.contains("10.96.0.50")'
      hash-table:
        steps: ssh worker-2 ipvsadm -Ln
        holds: stdout.contains("(size=")
      chosen-mode:
        steps:
          - ssh worker-1 iptables -t nat -S KUBE-SERVICES
          - ssh worker-2 ipvsadm -Ln
        holds: results.exists(r, !r.stdout.contains("10.96.0.50"))
      only-addresses:
        steps: kubectl exec cafe -c side -- nslookup -type=srv _http._tcp.shop.default.svc.cluster.local
        holds: '!stdout.contains("service =")'
      remembered:
        steps:
          - kubectl exec cafe -c side -- curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' 10.96.0.50
          - ssh worker-1 conntrack -L
        holds: stdout.contains("dst=10.96.0.50")
      every-node:
        steps:
          - { show: kubectl get pods -o wide }
          - ssh worker-2 "curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' 10.96.0.50"
        holds: exitCode == 0
    steps:
      - <<steps>>
      - observe: statements/<<id>>/is
        cel: '<<holds>> ? "right" : "wrong"'

checks:
  - id: pods
    points: 6
    prediction: statements
    rows: [one-address, processes, pod-name, variables, same-port, every-change]
    diagnoses:
      - { cell: processes/is, answer: right, message: processes, misconception: pods/pid-is-shared }
      - { cell: pod-name/is, answer: right, message: pod-name, misconception: glossary/dns-is-addresses }
  - id: packets
    points: 6
    prediction: statements
    rows: [bridge-learns, asks-for-service, no-nat, node-port, cable-ends, docker0]
    diagnoses:
      - cell: bridge-learns/is
        answer: right
        message: bridge-learns
        misconception: glossary/learns-destinations
      - cell: docker0/is
        answer: right
        message: docker0
        misconception: network-model/docker-gives-addresses
  - id: services
    points: 6
    prediction: statements
    rows: [no-device, hash-table, chosen-mode, only-addresses, remembered, every-node]
    diagnoses:
      - { cell: no-device/is, answer: wrong, message: no-device, misconception: glossary/always-on-a-device }
      - cell: hash-table/is
        answer: wrong
        message: hash-table
        misconception: glossary/always-on-a-device
      - cell: only-addresses/is
        answer: right
        message: only-addresses
        misconception: glossary/dns-is-addresses
