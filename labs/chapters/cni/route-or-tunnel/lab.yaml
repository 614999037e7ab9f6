schema: workbook.lab/v2
answer: commands
claims: [001-18, 004-10]
level:
  series: cni
  number: 6
  section: overlay
  draws: run
  begin: { prompt: "ssh worker-2 ip route replace " }
  example: |-
    ssh NODE ip route replace POD_CIDR via ETH0_ADDRESS
    ssh NODE ip route replace POD_CIDR via FLANNEL_ADDRESS dev flannel.1 onlink
    ssh NODE ip -br addr
cluster:
  underlay: plain
  nodes:
    - { name: worker-1, images: all }
    - { name: worker-2, images: all }
    - { name: worker-3, images: all, ip: 192.168.70.3 }
setUp:
  - kubectl run api --image=nginx:alpine --overrides='{"spec":{"nodeName":"worker-2"}}'
  - kubectl run web-1 --image=nginx:alpine --overrides='{"spec":{"nodeName":"worker-1"}}'
  - kubectl run web-2 --image=nginx:alpine --overrides='{"spec":{"nodeName":"worker-3"}}'
  - sleep 3
  # Every node has the tunnel, and knows its other two ends.
  - >-
    ssh worker-1 'ip link add flannel.1 address 02:00:00:00:00:01 type vxlan id 1 dstport 8472 local 192.168.64.3 dev eth0;
    ip addr add 10.244.0.0/32 dev flannel.1; ip link set flannel.1 up;
    ip neigh replace 10.244.1.0 lladdr 02:00:00:00:00:02 dev flannel.1;
    bridge fdb replace 02:00:00:00:00:02 dev flannel.1 dst 192.168.64.4;
    ip neigh replace 10.244.2.0 lladdr 02:00:00:00:00:03 dev flannel.1;
    bridge fdb replace 02:00:00:00:00:03 dev flannel.1 dst 192.168.70.3'
  - >-
    ssh worker-2 'ip link add flannel.1 address 02:00:00:00:00:02 type vxlan id 1 dstport 8472 local 192.168.64.4 dev eth0;
    ip addr add 10.244.1.0/32 dev flannel.1; ip link set flannel.1 up;
    ip neigh replace 10.244.0.0 lladdr 02:00:00:00:00:01 dev flannel.1;
    bridge fdb replace 02:00:00:00:00:01 dev flannel.1 dst 192.168.64.3;
    ip neigh replace 10.244.2.0 lladdr 02:00:00:00:00:03 dev flannel.1;
    bridge fdb replace 02:00:00:00:00:03 dev flannel.1 dst 192.168.70.3'
  - >-
    ssh worker-3 'ip link add flannel.1 address 02:00:00:00:00:03 type vxlan id 1 dstport 8472 local 192.168.70.3 dev eth0;
    ip addr add 10.244.2.0/32 dev flannel.1; ip link set flannel.1 up;
    ip neigh replace 10.244.0.0 lladdr 02:00:00:00:00:01 dev flannel.1;
    bridge fdb replace 02:00:00:00:00:01 dev flannel.1 dst 192.168.64.3;
    ip neigh replace 10.244.1.0 lladdr 02:00:00:00:00:02 dev flannel.1;
    bridge fdb replace 02:00:00:00:00:02 dev flannel.1 dst 192.168.64.4'
  # The replies have their routes.
  - ssh worker-1 ip route replace 10.244.1.0/24 via 192.168.64.4
  - ssh worker-3 ip route replace 10.244.1.0/24 via 10.244.1.0 dev flannel.1 onlink

picture:
  view: plugboard
  client: api
  show: [cidrs, tunnels]
  goals: [{ kind: reply, pods: [web-1], check: near }, { kind: reply, pods: [web-2], check: far }]

checks:
  - id: near
    conditions:
      - ping: { from: default/api, to: default/web-1 }
      - { message: wrapped, ping: { from: default/api, to: default/web-1, without: [vxlan] } }
      - message: too-narrow
        command: ssh worker-2 'for n in 2 130 254; do ip route get 10.244.0.$n; done'
        cel: '!stdout.matches("via 192.168.64.1 |flannel")'
      # Any route that is wider than the cluster CIDR includes this address.
      - &others { message: too-wide, command: ssh worker-2 ip route get 10.245.0.1, contains: "via 192.168.64.1 " }
  - id: far
    conditions:
      - ping: { from: default/api, to: default/web-2 }
      - message: too-narrow
        command: ssh worker-2 'for n in 2 130 254; do ip route get 10.244.2.$n; done'
        cel: '!stdout.matches("dev eth0")'
      - *others
  - { id: no-nat, guard: true, code: true }

diagnoses:
  - checks: [near, far]
    message: off-link
    holds: last.stderr.contains("invalid gateway")
  - {
      checks: [near, far],
      message: refused,
      holds: 'last.stderr.matches("^(Error|RTNETLINK|Command line|Cannot find)")',
    }
