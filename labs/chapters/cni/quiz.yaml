own-plugin:
  kind: predict-run
  claims: [000-54, 004-10]
  experiment: cni-ready-made
  options: [own-plugin, ready, later]
  right: ready
  misconceptions: { own-plugin: write-your-own, later: write-your-own }
  section: read-the-configuration
  run:
    cluster: { nodes: { worker-1: { cni: none } } }
    files: &conflist
      pods.conflist: |
        {
          "cniVersion": "1.0.0",
          "name": "pods",
          "plugins": [{
            "type": "bridge",
            "bridge": "cni1",
            "isGateway": true,
            "ipam": {
              "type": "host-local",
              "subnet": "10.22.0.0/24",
              "routes": [{ "dst": "0.0.0.0/0" }]
            }
          }]
        }
    setup: [sleep 10]
    given: [kubectl get nodes]
    steps:
      - &install ssh worker-1 'cat > /etc/cni/net.d/05-pods.conflist' < pods.conflist
      - sleep 15
      - kubectl get nodes
    marks: [worker-1 +Ready]

operations:
  kind: multiple
  claims: [000-55, 003-190]
  asks: recall
  source: https://github.com/containernetworking/cni/blob/main/SPEC.md
  options: [add, resolve, gc, balance, check]
  right: [add, gc, check]
  misconceptions: { resolve: plugins-do-names, balance: plugins-do-names }
  section: call-a-plugin-yourself

order:
  kind: order
  claims: [000-56, 002-14]
  experiment: cni-order
  steps: [container, portmap, bridge, host-local]
  before: [[bridge, host-local], [host-local, portmap], [portmap, container]]
  misconception: plugins-stand-alone
  section: chain

who-assigns:
  claims: [000-87]
  experiment: cni-who-assigns
  options: [bridge, server, host-local]
  right: host-local
  misconceptions: { bridge: bridge-gives-addresses, server: bridge-gives-addresses }
  section: read-the-configuration

who-calls:
  claims: [003-11]
  experiment: cni-who-calls
  options: [containerd, kubelet, proxy]
  right: containerd
  misconceptions: { kubelet: kubelet-calls, proxy: kubelet-calls }
  section: who-calls-whom

first-file:
  kind: predict-run
  claims: [000-53, 003-59]
  experiment: cni-first-file
  options: [both, last, first]
  right: first
  misconceptions: { both: every-file-counts, last: every-file-counts }
  section: read-the-configuration
  run:
    files: *conflist
    setup: [*install, sleep 1]
    given: [ssh worker-1 'cd /etc/cni/net.d; grep subnet *' | tr -s ' ']
    steps:
      [&start-a kubectl run a --image=busybox:1.37 -- sleep 3600, sleep 5, kubectl exec a -- ip -4 addr | grep inet]
    marks: { first: inet 10\.22\., last: inet 10\.244\. }

broken-file:
  kind: predict-run
  claims: [000-53]
  experiment: cni-broken-file
  options: [not-ready, next, known]
  right: not-ready
  misconceptions: { next: next-file-helps, known: next-file-helps }
  section: read-the-configuration
  run:
    steps: ["ssh worker-1 'echo { > /etc/cni/net.d/05-pods.conflist'", sleep 20, kubectl get nodes]
    marks: [NotReady]

next-address:
  kind: number
  claims: [000-55]
  experiment: cni-next-address
  unit: count
  right: 5
  misconceptions: [[3, first-gap]]
  run:
    cluster: { nodes: { worker-1: { podCidr: 10.22.0.0/24 } } }
    setup: ["for pod in a b c; do kubectl run $pod --image=nginx:1.27; sleep 5; done"]
    steps:
      - kubectl delete pod b
      - kubectl run d --image=nginx:1.27
      - sleep 5
      - &addresses kubectl get pods -o custom-columns=POD:.metadata.name,IP:.status.podIP,NODE:.spec.nodeName
    marks: ['^d +10\.22\.0\.(\d+)']

pool-size:
  kind: number
  claims: [000-55]
  experiment: cni-pool-size
  unit: count
  right: 13
  misconceptions: [[14, gateway-is-free], [16, gateway-is-free], [20, the-limit-is-max-pods]]
  section: when-addresses-run-out
  run:
    cluster: { nodes: { worker-1: { podCidr: 10.22.0.0/28, images: all } } }
    steps: [kubectl create deployment web --image=nginx:1.27 --replicas=20, sleep 10, kubectl get deployment web]
    marks: ['web +(\d+)/20']
    picture: { view: pool, of: pod-addresses, needs: [web] }

past-the-node:
  kind: predict-run
  claims: [000-57]
  experiment: cni-past-the-node
  options: [both, other-machine, node]
  right: other-machine
  misconceptions: { both: macvlan-reaches-its-node, node: macvlan-reaches-its-node }
  section: six-plugins-that-provide-an-interface

bandwidth:
  claims: [001-30]
  experiment: cni-bandwidth
  options: [cgroup, traffic-control, proxy]
  right: traffic-control
  misconceptions: { cgroup: cgroup-limits-bandwidth, proxy: cgroup-limits-bandwidth }
  section: call-a-plugin-yourself

names:
  claims: [003-189, 003-190]
  asks: reason
  experiment: cni-names
  options: [cluster-dns, plugin, kubelet]
  right: cluster-dns
  misconceptions: { plugin: plugins-do-names, kubelet: plugins-do-names }
  section: service-discovery#coredns-and-the-corefile

flannel-backend:
  source: https://github.com/flannel-io/flannel/blob/04e17d4b81ca/Documentation/backends.md
  options: [host-gw, either, vxlan]
  right: vxlan
  misconceptions: { host-gw: every-machine-knows-the-range, either: every-machine-knows-the-range }
  section: overlay

flannel-agent:
  source: https://github.com/flannel-io/flannel/blob/317b7d199e3f/Documentation/troubleshooting.md
  options: [agent, proxy, scheduler]
  right: agent
  section: install-a-network-add-on-flannel

choose-add-on:
  source: https://docs.tigera.io/calico/latest/networking/configuring/vxlan-ipip
  options: [masquerade, bgp, host-gw]
  right: bgp
  misconceptions: { host-gw: every-machine-knows-the-range }
  section: calico-and-cilium

missing-route:
  source: https://kubernetes.io/docs/concepts/cluster-administration/networking/
  options: [request, reply, bridge]
  right: reply
  section: between-nodes-routes-or-tunnels
  run:
    cluster: { workers: 2 }
    setup:
      - ssh worker-1 'mkdir -p /var/lib/cni/networks/containerd-net; printf 10.244.0.4 > /var/lib/cni/networks/containerd-net/last_reserved_ip.0'
      - ssh worker-2 'mkdir -p /var/lib/cni/networks/containerd-net; printf 10.244.1.6 > /var/lib/cni/networks/containerd-net/last_reserved_ip.0'
      - &a-on-1 kubectl run a --image=busybox:1.37 --overrides='{"spec":{"nodeName":"worker-1"}}' -- sleep 3600
      - &c-on-2 kubectl run c --image=busybox:1.37 --overrides='{"spec":{"nodeName":"worker-2"}}' -- sleep 3600
      - sleep 6
      - ssh worker-2 ip route del 10.244.0.0/24
    steps:
      - kubectl exec a -- ping -c 1 -W 1 <<pod/c>> | grep received
      - ssh worker-2 ip route get <<pod/a>>
    marks: [10.244.0.5 via 192.168.64.1]
    picture: { view: journey }
    givenPicture: { view: packets, calls: [{ from: a, to: c }], height: 150 }

copied-conflist:
  source: https://www.cni.dev/plugins/current/ipam/host-local/
  options: [duplicates, not-ready, rejected]
  right: duplicates
  section: read-the-configuration
  run:
    cluster: { workers: 2 }
    files: *conflist
    setup:
      - sed -i s,10.22.0.0/24,10.244.0.0/16, pods.conflist
      - *install
      - ssh worker-2 'cat > /etc/cni/net.d/05-pods.conflist' < pods.conflist
      - sleep 1
      - *a-on-1
      - *c-on-2
      - sleep 6
    steps: [*addresses]
    marks: ["10.244.0.2 ", "10.244.0.2 "]
    picture: { view: packets, calls: [{ from: a, to: c }], height: 170 }

plugin-deleted:
  source: https://www.cni.dev/docs/spec/
  options: [all, restarted, new]
  right: new
  section: who-calls-whom
  run:
    setup: ["for pod in old restarted; do kubectl run $pod --image=nginx:1.27-alpine; done", sleep 10]
    steps:
      - ssh worker-1 rm /opt/cni/bin/bridge
      - kubectl exec restarted -- sh -c 'kill 1'
      - kubectl run new --image=nginx:1.27
      - sleep 15
      - kubectl get pods
    marks: ['^new .*ContainerCreating(?=.*\nold +1/1.*\nrestarted +1/1 +Running +1)']
    picture: { view: packets, calls: [{ from: restarted, to: old }, { from: new, to: old }] }

no-default-route:
  options: [pod, node, bridge]
  right: pod
  section: what-has-to-happen-for-each-pod
  run:
    cluster: { workers: 2 }
    setup:
      - kubectl run a --image=busybox:1.37 --privileged --overrides='{"spec":{"nodeName":"worker-1"}}' -- sleep 3600
      - *c-on-2
      - sleep 6
      - kubectl exec a -- ip route del default
    steps:
      - kubectl exec a -- ping -c 1 <<pod/c>>
      - kubectl exec a -- ip route add default via 10.244.0.1
      - kubectl exec a -- ping -c 1 <<pod/c>> | grep received
    marks: [unreachable, 1 packets received]

leaked-addresses:
  options: [small, leaked, others]
  right: leaked
  section: when-addresses-run-out
  run:
    cluster: { nodes: { worker-1: { podCidr: 10.244.0.0/29 } } }
    files: *conflist
    setup:
      - sed -i s,10.22.0.0/24,10.244.0.0/29, pods.conflist
      - *install
      - sleep 1; for pod in a b; do kubectl run $pod --image=nginx:1.27; done; sleep 10
      - ssh worker-1 'cd /var/lib/cni/networks/pods; for n in 4 5 6; do echo $n | sha256sum | cut -c1-64 > 10.244.0.$n; done'
      - kubectl run c --image=nginx:1.27; sleep 5
    given: [kubectl get pods]
    steps:
      - *addresses
      - ssh worker-1 'cd /var/lib/cni/networks/pods; ls 10.*'
    marks: ['^10.244.0.4\n10.244.0.5\n10.244.0.6']
    picture: { view: pool, of: pod-addresses, needs: [a, b, c] }

why-no-sandbox:
  kind: command
  section: who-calls-whom
  vary: { pod: [cart, search, mailer], plugin: [bridge, host-local, bridge] }
  run:
    cluster: { workers: 2, nodes: { worker-2: { taints: [{ key: dedicated, effect: NoSchedule }] } } }
    setup:
      - kubectl run web --image=nginx:1.27; sleep 8
      - ssh worker-1 rm /opt/cni/bin/<<plugin>>
      - kubectl run <<pod>> --image=nginx:1.27; sleep 5
    given: [kubectl get pods]
    steps: [sleep 1]
    picture: { view: plugboard, show: [calls] }
  prints: [failed\s+to\s+find\s+plugin\W+<<plugin>>]
  diagnoses: { logs: kubectl logs }
  right:
    - kubectl events --types=Warning
    - kubectl describe po <<pod>>
    - kubectl get events
    - kubectl get events -o yaml --field-selector reason=FailedCreatePodSandBox
  wrong: [kubectl logs <<pod>>, kubectl get pod <<pod>> -o yaml]

add-the-route:
  kind: command
  section: between-nodes-routes-or-tunnels
  vary:
    node: [worker-1, worker-2, worker-1]
    one: [10.244.5, 10.244.16, 10.244.70]
    two: [10.244.9, 10.244.82, 10.244.25]
    missing: [10.244.9, 10.244.16, 10.244.25]
    via: [192.168.64.4, 192.168.64.3, 192.168.64.4]
  run:
    cluster: { workers: 2, nodes: { worker-1: { podCidr: <<one>>.0/24 }, worker-2: { podCidr: <<two>>.0/24 } } }
    setup: [*a-on-1, *c-on-2, sleep 6, ssh <<node>> ip route del <<missing>>.0/24]
    given:
      - kubectl get nodes -o custom-columns=NODE:.metadata.name,IP:.status.addresses[0].address,PODS:.spec.podCIDR
      - ssh <<node>> ip route
    steps: [kubectl exec a -- ping -c 1 -W 1 <<two>>.2 | grep received]
    marks: [1 packets received]
    picture: { view: journey }
    givenPicture: { view: packets, calls: [{ from: a, to: c }], height: 150 }
  conditions:
    - { each: [254, 77, 130], command: ssh <<node>> ip route get <<missing>>.<<id>>, contains: via <<via>> }
  limits:
    - command: ssh <<node>> ip route | grep ' via '
      cel: stdout.split('\n').all(route, route.matches('^(default via 192.168.64.1|<<missing>>[.][0-9]+/2[4-9]) '))
      message: too-wide
    - {
        each: [198.51.100.7, 10.244.200.7],
        command: ssh <<node>> ip route get <<id>>,
        contains: via 192.168.64.1,
        message: too-wide,
      }
  right:
    - ssh <<node>> ip route add <<missing>>.0/24 via <<via>>
    - ssh <<node>> 'sudo ip r replace <<missing>>.0/24 via <<via>> dev eth0'
    - ssh <<node>> ip route add <<missing>>.0/24 via <<via>> dev eth0 onlink metric 10 proto static
    - ssh <<node>> route add -net <<missing>>.0/24 gw <<via>>
    - ssh <<node>> ip -4 route add to <<missing>>.0/24 nexthop via <<via>>
    - ssh <<node>> 'ip route add <<missing>>.0/24 via <<via>> table 7; ip rule add to <<missing>>.0/24 table 7'
  wrong:
    - ssh <<node>> ip route add <<missing>>.0/24 via 192.168.64.1
    - ssh <<node>> ip route add <<missing>>.2 via <<via>>
    - ssh <<node>> ip route replace default via <<via>>
    - ssh <<node>> ip route add 10.0.0.0/8 via <<via>>
    - ssh <<node>> 'for n in 2 254; do ip route add <<missing>>.$n via <<via>>; done'
    - ssh <<node>> 'ip route add <<missing>>.0/24 via <<via>>; ip route add 10.244.0.0/16 via 192.168.64.2'

stuck-on-its-node:
  kind: fix
  section: read-the-configuration
  vary:
    {
      subnet: [10.244.5, 10.244.20, 10.244.8],
      routed: [10.96.0.0/12, 192.168.64.0/24, 10.22.0.0/16],
      kept: [10.96.0.10, 192.168.64.4, 10.22.0.9],
    }
  run:
    cluster: { workers: 2, nodes: { worker-1: { podCidr: <<subnet>>.0/24 }, worker-2: { podCidr: 10.244.1.0/24 } } }
    files:
      pods.conflist: |
        {
          "cniVersion": "1.0.0",
          "name": "pods",
          "plugins": [{
            "type": "bridge",
            "isGateway": true,
            "ipam": {
              "type": "host-local",
              "subnet": "<<subnet>>.0/24",
              "routes": [
                { "dst": "<<routed>>" }
              ]
            }
          }]
        }
    setup: [*c-on-2, kubectl cordon worker-2]
    steps:
      - sleep 6
      - kubectl exec a -- ip route || kubectl events --types=Warning
      - kubectl exec a -- ping -c 1 -W 1 10.244.1.2 | grep received
    marks: [" via ", 1 packets received]
    picture: &ping { view: packets, calls: [{ from: a, to: c }], height: 150 }
    givenPicture: *ping
  apply: [*install, *start-a]
  conditions:
    - command: &routed-ranges kubectl exec a -- ip route | awk '/ via / {print $1}'
      cel: stdout.split('\n').exists(to, to == 'default' || isCIDR(to) && cidr(to).containsCIDR('<<routed>>'))
      message: lost
    - command: *routed-ranges
      cel: stdout.split('\n').exists(to, to == 'default' || isCIDR(to) && cidr(to).containsCIDR('10.244.1.0/24'))
      message: every-pod
    - { command: kubectl exec a -- ip address, matches: inet <<subnet>>\.\d+/24, message: subnet }
    - command: kubectl exec a -- ip route | awk '/ via / {print $3}' | xargs -n 1 kubectl exec a -- ping -c 1 -W 1
      message: lost
  right:
    - { <<routed>>: 0.0.0.0/0 }
    - { isGateway: isDefaultGateway }
    - { <<routed>>: '<<routed>>" }, { "dst": "10.244.0.0/16' }
    - { <<routed>>: '<<routed>>" }, { "gw": "<<subnet>>.1", "dst": "10.244.1.0/24' }
    - { "<<routed>>": "0.0.0.0/0", "bridge": "ptp" }
  wrong:
    - { <<routed>>: 10.244.0.0/16 }
    - { <<routed>>: 0.0.0.0/24 }
    - { <<subnet>>.0/24: 10.244.0.0/16 }
    - { <<routed>>: '<<routed>>" }, { "dst": "10.244.1.2/32' }
    - { <<routed>>: '<<kept>>/32" }, { "dst": "10.244.0.0/16' }
    - { <<routed>>: 0.0.0.0/0, <<subnet>>.0/24: 10.99.0.0/24, '"isGateway"': '"ipMasq": true, "isGateway"' }
    - { "<<routed>>": '<<routed>>", "gw": "<<subnet>>.99" }, { "dst": "10.244.0.0/16' }
