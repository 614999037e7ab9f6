schema: workbook.lab/v2
version: 2
seed: 3008
answer: commands
cluster: { nodes: { worker-1: { images: all }, worker-2: { images: all } }, underlay: plain }
setUp:
  - ssh worker-1 'ip link set eth0 mtu 1400; ip link add vxlan0 address 02:00:00:00:00:01 type vxlan id 1 dstport 8472 local 192.168.64.3 dev eth0; ip addr add 10.244.0.0/32 dev vxlan0; ip link set vxlan0 up; ip route replace 10.244.1.0/24 via 10.244.1.0 dev vxlan0 onlink; ip neigh replace 10.244.1.0 lladdr 02:00:00:00:00:02 dev vxlan0; bridge fdb append 02:00:00:00:00:02 dev vxlan0 dst 192.168.64.4; iptables -A OUTPUT -p icmp --icmp-type fragmentation-needed -j DROP'
  - |-
    ssh worker-1 'cat > /etc/cni/net.d/05-overlay.conflist' <<'EOF'
    {
      "cniVersion": "1.0.0",
      "name": "overlay",
      "plugins": [
        {
          "type": "bridge",
          "isDefaultGateway": true,
          "mtu": 1500,
          "ipam": { "type": "host-local", "ranges": [[{ "subnet": "10.244.0.0/24" }]] }
        }
      ]
    }
    EOF
  - ssh worker-2 'ip link set eth0 mtu 1400; ip link add vxlan0 address 02:00:00:00:00:02 type vxlan id 1 dstport 8472 local 192.168.64.4 dev eth0; ip addr add 10.244.1.0/32 dev vxlan0; ip link set vxlan0 up; ip route replace 10.244.0.0/24 via 10.244.0.0 dev vxlan0 onlink; ip neigh replace 10.244.0.0 lladdr 02:00:00:00:00:01 dev vxlan0; bridge fdb append 02:00:00:00:00:01 dev vxlan0 dst 192.168.64.3; iptables -A OUTPUT -p icmp --icmp-type fragmentation-needed -j DROP'
  - |-
    ssh worker-2 'cat > /etc/cni/net.d/05-overlay.conflist' <<'EOF'
    {
      "cniVersion": "1.0.0",
      "name": "overlay",
      "plugins": [
        {
          "type": "bridge",
          "isDefaultGateway": true,
          "mtu": 1500,
          "ipam": { "type": "host-local", "ranges": [[{ "subnet": "10.244.1.0/24" }]] }
        }
      ]
    }
    EOF
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: files }
    spec:
      selector: { matchLabels: { app: files } }
      template:
        metadata: { labels: { app: files } }
        spec:
          nodeName: worker-2
          terminationGracePeriodSeconds: 1
          containers:
            - { name: main, image: "busybox:1.37", command: [sh, -c, "echo ok > /tmp/small; seq 900 > /tmp/large; httpd -f -p 80 -h /tmp"] }
    EOF
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: client }
    spec:
      selector: { matchLabels: { app: client } }
      template:
        metadata: { labels: { app: client } }
        spec:
          nodeName: worker-1
          terminationGracePeriodSeconds: 1
          containers:
            - { name: main, image: "busybox:1.37", command: [sh, -c, "sleep 86400"] }
    EOF
  - kubectl expose deployment files --port 80
  - sleep 45
mayChange: [Deployment default/*]
durationSeconds: 60

picture:
  view: mtu
  client: client
  server: files
  command: kubectl exec deployment/client -- wget -qO- -T 2 files/large
  facts:
    tunnel: { source: [worker-1, worker-2], value: "1350", look: ssh worker-1 ip link, hides: [tunnel] }

checks:
  - { id: new-pods, points: 2, code: true }
  - { id: download, points: 2, code: true }
  - { id: network, guard: true, code: true }
  - { id: others, scope: true }
prerequisites: { "download:download/old": [new-pods] }

replies:
  mayBreak: [download/changed]
  milestones:
    - check: new-pods
      message: mtu
      each: [worker-1, worker-2]
      command: ssh <<id>> cat /etc/cni/net.d/05-overlay.conflist
      matches: '"mtu":\s*1350\b'
