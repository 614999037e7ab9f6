why-126:
  claims: [000-94]
  asks: reason
  experiment: ip-loopback
  options: [ordinary, loopback, typing-error]
  right: loopback
  misconceptions: { ordinary: 127-is-ordinary, typing-error: 127-is-ordinary }
  section: ip-classes#special-addresses

first-of-b:
  kind: number
  claims: [000-96]
  asks: reason
  experiment: ip-first-of-b
  unit: count
  right: 128
  misconceptions: [[127, 127-is-ordinary]]
  section: classes-are-history
  run:
    setup: [ssh worker-1 ip link add lan type dummy]
    steps:
      - "echo $((2#10000000)) # the bits 10, and six zeros"
      - ssh worker-1 'ifconfig lan 128.0.0.1; ifconfig lan' | grep -o 'netmask [0-9.]*'
    marks: ['^(\d+)$']

broadcast:
  claims: [000-102]
  asks: reason
  experiment: ip-broadcast
  options: [segment, everywhere, private]
  right: segment
  misconceptions: { everywhere: broadcast-is-world-wide, private: broadcast-is-world-wide }
  section: dhcp-addresses-from-a-server

multicast:
  claims: [000-106, 000-107]
  asks: recall
  experiment: ip-multicast
  options: [world, router, segment]
  right: segment
  misconceptions: { world: broadcast-is-world-wide, router: default-route-wins }
  section: link-local
  run:
    cluster: { workers: 3, outside: [{ name: database, ip: 10.245.0.80, ports: [5432] }] }
    setup: [for node in worker-2 worker-3; do ssh $node sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=0; done]
    steps: [ssh worker-1 ping -c 2 -I eth0 224.0.0.1 | grep icmp_seq=1]
    marks: [from 192.168.64.4, from 192.168.64.5]

metadata:
  claims: [000-108, 000-109]
  asks: reason
  experiment: ip-link-local
  options: [works-on-its-link, broken, public]
  right: works-on-its-link
  misconceptions: { broken: link-local-is-broken, public: three-private-ranges }
  section: dhcp-addresses-from-a-server

hosts:
  kind: number
  claims: [000-62, 003-186]
  asks: reason
  experiment: ip-hosts
  facts: { prefix: 26, bits: 6, addresses: 64 }
  unit: count
  right: 62
  misconceptions: [[64, every-address-is-a-host], [63, every-address-is-a-host], [26, class-decides]]
  variants:
    - facts: { prefix: 28, bits: 4, addresses: 16 }
      unit: count
      right: 14
      misconceptions: [[16, every-address-is-a-host], [15, every-address-is-a-host], [28, class-decides]]
    - facts: { prefix: 22, bits: 10, addresses: 1024 }
      unit: count
      right: 1022
      misconceptions: [[1024, every-address-is-a-host], [1023, every-address-is-a-host], [22, class-decides]]
  section: networks-masks-and-cidr
  run:
    steps:
      - "echo addresses: $((2 ** (32 - <<prefix>>)))"
      - "echo hosts: $((2 ** (32 - <<prefix>>) - 2)) # without the first and the last"
    marks: ['^hosts: (\d+)$']

longest-prefix:
  kind: predict-run
  claims: [000-104, 003-188]
  experiment: ip-longest-prefix
  options: [default, twelve, twenty-four]
  right: twenty-four
  misconceptions: { default: default-route-wins, twelve: class-decides }
  section: routes-where-a-packet-goes-next
  run:
    setup: [ssh worker-1 'ip route add 172.16.0.0/12 via 192.168.64.12; ip route add 172.16.5.0/24 via 192.168.64.24']
    given: [ssh worker-1 ip route | grep via]
    steps: [ssh worker-1 ip route get 172.16.5.9]
    marks: { default: '64\.1 ', twelve: 64\.12, twenty-four: 64\.24 }
    picture: { view: routes, node: worker-1 }

class-e:
  kind: predict-output
  claims: [000-101]
  asks: reason
  experiment: ip-class-e
  options: [yes, no, inside]
  right: no
  misconceptions: { yes: 240-is-free, inside: 240-is-free }
  section: special-addresses

past-the-twelve:
  kind: predict-output
  claims: [000-111]
  asks: reason
  experiment: ip-172-32
  options: [public, private, shared]
  right: public
  misconceptions: { private: 172-is-private, shared: three-private-ranges }
  section: private-addresses
  run:
    setup: [ssh worker-1 ip route add 172.16.0.0/12 via 192.168.64.12]
    steps:
      [ssh worker-1 ip route | grep 172, ssh worker-1 ip route get 172.31.0.1, ssh worker-1 ip route get 172.32.0.1]
    marks: [172.31.0.1 via 192.168.64.12, "172.32.0.1 via 192.168.64.1 "]

loopback-of-a-pod:
  kind: predict-run
  claims: [000-105]
  experiment: ip-loopback-of-a-pod
  options: [node, pod, cluster]
  right: pod
  misconceptions: { node: loopback-is-the-node, cluster: loopback-is-the-node }
  section: special-addresses
  run:
    setup: [kubectl run web --image=nginx:1.27, kubectl run side --image=busybox:1.37 -- sleep 3600, sleep 8]
    steps: [kubectl exec side -- ip route get 127.0.0.1, kubectl exec side -- nc -zv -w 5 localhost 80]
    marks: [dev lo, Connection refused]

overlap:
  kind: predict-run
  claims: [000-113]
  experiment: ip-overlap
  options: [apart, half, clash]
  right: clash
  misconceptions: { apart: private-never-clashes, half: private-never-clashes }
  section: routes-where-a-packet-goes-next
  run:
    cluster:
      outside: [{ name: one, ip: 10.245.0.80, ports: [5432] }, { name: other, ip: 10.244.0.80, ports: [5432] }]
    setup: &pod [kubectl run app --image=busybox:1.37 -- sleep 3600, sleep 5]
    steps:
      - kubectl exec app -- nc -zv -w 5 10.245.0.80 5432
      - kubectl exec app -- nc -zv -w 5 10.244.0.80 5432
      - ssh worker-1 ip route get 10.244.0.80
    marks: [open, dev cni0]
    picture: &database { view: routes, node: worker-1, label: PostgreSQL }

class-today:
  claims: [000-93, 003-185]
  asks: recall
  source: https://www.rfc-editor.org/rfc/rfc4632
  options: [prefix, class, first-bit]
  right: prefix
  misconceptions: { class: class-decides, first-bit: class-decides }
  section: ip-classes#networks-masks-and-cidr

meaning-of-zero:
  kind: match
  claims: [000-103, 000-104]
  source: https://www.iana.org/assignments/iana-ipv4-special-registry/
  left: [dhcp, listen, prefix]
  options: [no-address, all-local, everything]
  pairs: { dhcp: no-address, listen: all-local, prefix: everything }
  misconception: zero-is-a-destination
  section: the-three-meanings-of-0000

fifth-node:
  kind: predict-run
  claims: [003-51]
  options: [none, next, part]
  right: none
  misconceptions: { part: addresses-are-pooled }
  section: the-node-that-gets-no-pod-cidr
  run:
    cluster: { nodeIpam: { clusterCidr: 10.244.0.0/22, nodeMask: 24 } }
    commands:
      - "for n in 3 4 5; do printf 'apiVersion: v1\\nkind: Node\\nmetadata:\\n  name: worker-%s\\n' $n | kubectl create -f -; sleep 1; done"
      - kubectl get node worker-5 -o custom-columns=:.spec.podCIDR --no-headers
    matches: "<none>"

freed-block:
  kind: predict-run
  options: [not-ready, empty, deleted]
  right: deleted
  misconceptions: { empty: addresses-are-pooled }
  section: the-node-that-gets-no-pod-cidr
  run:
    cluster:
      &two-blocks {
        workers: 2,
        nodes: { worker-1: { podCidr: 10.50.0.0/24 }, worker-2: { podCidr: 10.50.1.0/24 } },
        nodeIpam: { clusterCidr: 10.50.0.0/23, nodeMask: 24 },
      }
    setup: &third-node [{ apply: { apiVersion: v1, kind: Node, metadata: { name: worker-3 } } }, sleep 3]
    steps:
      - faults: [{ kind: crash-host, host: worker-2 }]
      - sleep 60
      - kubectl get node worker-2
      - "kubectl describe node worker-2 | grep Pods:"
      - &blocks "kubectl get nodes -o custom-columns=NODE:.metadata.name,POD-CIDR:.spec.podCIDR"
      - kubectl delete node worker-2
      - { until: "cluster.nodes.all(node, has(node.spec.podCIDR))", limitSeconds: 120 }
      - *blocks
    marks: [worker-3 +<none>, worker-3 +10.50.1.0]
    givenPicture: { view: pool, of: pod-cidrs, needs: [worker-3] }

node-count:
  source: https://www.rfc-editor.org/rfc/rfc4632
  options: [seven, all, fewer]
  right: all
  section: the-node-that-gets-no-pod-cidr

service-range:
  source: https://kubernetes.io/docs/concepts/cluster-administration/networking/
  options: [pod, own, nodes]
  right: own
  section: nodes-pods-and-services

smaller-blocks:
  source: https://www.rfc-editor.org/rfc/rfc4632
  options: [both, fewer, more]
  right: more
  section: the-node-that-gets-no-pod-cidr
  run:
    cluster:
      workers: 2
      nodes: { worker-1: { podCidr: 10.50.0.0/26 }, worker-2: { podCidr: 10.50.0.64/26 } }
      nodeIpam: { clusterCidr: 10.50.0.0/24, nodeMask: 26 }
    setup: *third-node
    steps:
      - kubectl get nodes -o custom-columns=NODE:.metadata.name,POD-CIDR:.spec.podCIDR
      - "echo $((2 ** (32 - 24))) # addresses in a /24"
      - "echo $((2 ** (32 - 26))) # in a /26"
    marks: [10.50.0.128/26, ^64$]
    picture: { view: pool, of: pod-cidrs, needs: [worker-1, worker-2, worker-3] }

hidden-database:
  source: https://www.rfc-editor.org/rfc/rfc4632
  options: [none, order, overlap]
  right: overlap
  section: routes-where-a-packet-goes-next
  run:
    cluster: { workers: 2 }
    setup:
      - ssh worker-2 'ip link add docker0 type bridge; ip addr add 172.17.0.1/16 dev docker0; ip link set docker0 up'
      - ssh worker-2 ip route del 10.244.0.0/24
      - kubectl cordon worker-1; kubectl run app --image=nginx:1.27; sleep 5
    steps: [ssh worker-1 ip route get 172.17.4.20, ssh worker-2 ip route get 172.17.4.20]
    marks: [dev docker0]
    picture: { view: routes, node: worker-2, label: PostgreSQL }

review-a-plan:
  source: https://kubernetes.io/docs/concepts/cluster-administration/networking/
  options: [overlap, small, public]
  right: overlap
  section: the-node-that-gets-no-pod-cidr

no-replies:
  source: https://www.rfc-editor.org/rfc/rfc4632
  options: [request, reply, missing]
  right: reply
  section: routes-where-a-packet-goes-next
  run:
    cluster: { workers: 2 }
    steps: [ssh worker-1 ip route get 10.244.1.57]
    marks: [via 192.168.64.4]
    picture: { view: routes, node: worker-1, label: VPN, icon: laptop }

borrowed-address:
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  options: [pods, service, public]
  right: service
  section: where-does-a-block-end
  run:
    setup:
      - kubectl run reports --image=gcr.io/google-samples/hello-app:1.0
      - kubectl expose pod reports --port=80 --target-port=8080 --cluster-ip=10.100.4.7
      - kubectl run app --image=busybox:1.37 -- sleep 3600; sleep 10
    steps:
      - "kubectl describe nodes | grep PodCIDR:"
      - kubectl get servicecidr
      - kubectl exec app -- wget -qO- 10.100.4.7 | tail -1
    marks: [10.96.0.0/12, "Hostname: reports"]

no-block-left:
  source: https://www.rfc-editor.org/rfc/rfc4632
  options: [pods, nodes, blocks]
  right: blocks
  section: the-node-that-gets-no-pod-cidr
  run:
    cluster: *two-blocks
    setup: *third-node
    steps: [kubectl events --for node/worker-3 | grep CIDR]
    marks: [CIDRNotAvailable]
    picture: { view: pool, of: pod-cidrs, needs: [worker-1, worker-2, worker-3] }

which-route:
  kind: command
  section: routes-where-a-packet-goes-next
  vary: { address: [10.244.1.80, 10.244.1.200] }
  run:
    cluster: { workers: 2 }
    picture: *database
  prints: ['^(((<<address>>|10.244.1.0/24) )?via | ?1 +)?192\.168\.64\.4\b']
  omits: [^default, '^192\.168\.64\.(?!4\b)', ^10\.244\.0\.]
  linesMax: 2
  again:
    after:
      [
        "ssh worker-1 'ip route del 10.244.1.0/24; ip route add 10.128.0.0/9 via 192.168.64.1; ip route add 10.244.1.0/26 via 192.168.64.4'",
      ]
    prints: [192.168.64.1]
  right:
    - ssh worker-1 ip route get <<address>>
    - ssh worker-1 'ip r get <<address>>'
    - ssh worker-1 ip -o route get to <<address>>
    - ssh worker-1 ip route get <<address>>/32
    - ssh worker-1 'ip -4 route show to match <<address>> | tail -1'
    - ssh worker-1 ip route get <<address>> | awk '/via/ {print $3}'
    - ssh worker-1 traceroute -n -m 1 <<address>>
  wrong:
    - ssh worker-1 ip route show match <<address>>
    - ssh worker-1 ip route
    - ssh worker-2 ip route get <<address>>
    - ssh worker-1 ip route | grep 10.244.1
    - ssh worker-1 ip route get 10.244.1.5 | grep -o 'via [0-9.]*'

show-the-block:
  kind: command
  section: nodes-pods-and-services
  vary: { block: [10.244.7.64/26, 10.244.12.128/25] }
  run:
    cluster: { workers: 2, nodes: { worker-2: { podCidr: <<block>> } } }
  prints: [<<block>>]
  linesMax: 300
  omits: ['(?<![^])(?![^]*worker-2)[^]*10\.244\.0\.0/24']
  right:
    - "kubectl get node worker-2 -o jsonpath={.spec.podCIDR}"
    - kubectl describe node worker-2
    - kubectl get nodes -o custom-columns=NAME:.metadata.name,PODS:.spec.podCIDR
    - kubectl get nodes -o yaml
    - ssh worker-2 'grep subnet /etc/cni/net.d/*'
  wrong:
    - kubectl get nodes -o wide
    - kubectl get servicecidr
    - kubectl get nodes -o jsonpath={..podCIDR}
    - kubectl get node worker-1 -o jsonpath={.spec.podCIDR}

highest-service-address:
  kind: fix
  section: private-addresses
  vary: { name: [legacy, reports], second: [120, 128], host: [10, 53] }
  run:
    files:
      service.yaml: |
        apiVersion: v1
        kind: Service
        metadata: { name: <<name>> }
        spec:
          clusterIP: 10.<<second>>.0.<<host>>
          selector: { app: <<name>> }
          ports: [{ port: 80 }]
    given: [kubectl get servicecidr]
    steps: [kubectl get service <<name>>]
    marks: ['10\.111\.0\.<<host>> ']
  conditions: [{ object: service/<<name>>, field: spec.clusterIP, equals: 10.111.0.<<host>> }]
  right:
    [
      { 10.<<second>>.: 10.111. },
      { "clusterIP: 10.<<second>>.": "clusterIP: 10.111.", "port: 80": "name: web, port: 80" },
    ]
  wrong:
    [
      { 10.<<second>>.: 10.112. },
      { 10.<<second>>.: 10.108. },
      { "clusterIP: 10.<<second>>.0.<<host>>": "externalIPs: [10.111.0.<<host>>]" },
      { "10.<<second>>.": "10.111.", "selector": "# selector" },
      { "10.<<second>>.": "10.111.", "spec:": "spec:\n  type: LoadBalancer" },
      { "10.<<second>>.": "10.111.", "port: 80": "port: 80, protocol: UDP" },
    ]

host-route:
  source: https://www.rfc-editor.org/rfc/rfc4632
  options: [longer, own, cache]
  right: own
  section: plan-a-clusters-addresses
  run:
    cluster: { outside: [{ name: printer, ip: 10.244.0.31, ports: [631] }] }
    setup: [kubectl run app --image=busybox:1.37 -- sleep 3600, sleep 5]
    given:
      - ssh worker-1 ip route add 10.244.0.31/32 via 192.168.64.1
      - ssh worker-1 nc -zv -w 5 10.244.0.31 631
      - kubectl exec app -- nc -zv -w 5 10.244.0.31 631
    steps: [kubectl exec app -- ip route]
    marks: [10.244.0.0/24 dev eth0]

refused:
  source: https://www.rfc-editor.org/rfc/rfc9293
  options: [overlap, dropped, port]
  right: port
  section: read-the-error
  run:
    cluster: { outside: [{ name: cache, ip: 10.245.3.12, ports: [6380] }] }
    setup: [kubectl run app --image=busybox:1.37 -- sleep 3600, sleep 5]
    given: [kubectl exec app -- nc -zv -w 5 10.245.3.12 6379]
    steps: [kubectl exec app -- nc -zv -w 5 10.245.3.12 6380]
    marks: [open]
