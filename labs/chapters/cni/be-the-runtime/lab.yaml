schema: workbook.lab/v2
version: 3
seed: 705
answer: commands
setUp:
  - |-
    ssh worker-1 'cat > /root/apps.json' <<'EOF'
    {
      "cniVersion": "1.0.0",
      "name": "apps",
      "type": "bridge",
      "bridge": "apps0",
      "isGateway": true,
      "ipMasq": true,
      "ipam": { "type": "host-local", "subnet": "10.12.0.0/24", "rangeStart": "10.12.0.10", "rangeEnd": "10.12.0.11" }
    }
    EOF
  - ssh worker-1 'ip netns add db; ip -n db link set lo up; ip netns add job; ip -n job link set lo up; ip netns add api; ip -n api link set lo up'
  - ssh worker-1 'CNI_COMMAND=ADD CNI_CONTAINERID=7c1e CNI_NETNS=/run/netns/db CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json'
  - ssh worker-1 'CNI_COMMAND=ADD CNI_CONTAINERID=b94f CNI_NETNS=/run/netns/job CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json'
  - sleep 45
durationSeconds: 60

picture:
  view: packets
  diagnosis: false
  calls:
    - { from: "worker-1:job", via: apps0, to: "worker-1:db", fails: true }
    - { from: "worker-1:api", via: apps0, to: "worker-1:db", later: true }

checks:
  - id: removed
    points: 2
    conditions:
      # Renaming or moving the interface of job does not remove it.
      - message: removed/interface
        command: ssh worker-1 ip -n job -br link 2>/dev/null | grep -v '^lo ' | grep -o '^[^@ ]*'
        matches: ^$
      - message: removed/port
        command: ssh worker-1 ip link | grep -c ' master apps0 '
        matches: ^[012]$
      - command: ssh worker-1 'iptables -t nat -S; cat /var/lib/cni/networks/apps/10.*' | grep -o b94f
        matches: ^$
  - id: added
    points: 2
    conditions:
      - message: added/address
        command: &api ssh worker-1 ip -n api -br addr show eth0 | grep -oE '[0-9.]+/[0-9]+' || true
        cel: stdout != ""
        phrase: unaddressed
      - message: added/address
        command: *api
        cel: stdout == "10.12.0.11/24"
        phrase: address
      - message: added/reserved
        command: ssh worker-1 cat /var/lib/cni/networks/apps/10.12.0.11
        matches: ^e52a\s+eth0$
      - message: added/rules
        command: ssh worker-1 iptables -t nat -S | grep -c e52a
        matches: ^3$
      - ping: { from: "worker-1:api", to: "worker-1:db", address: 10.12.0.10, routers: 0 }
  - id: kept
    guard: true
    critical: true
    conditions:
      - command: ssh worker-1 ip -n db -br addr show eth0 | grep -oE '[0-9.]+/[0-9]+'
        matches: ^10\.12\.0\.10/24$
      - command: ssh worker-1 cat /var/lib/cni/networks/apps/10.12.0.10
        matches: ^7c1e\s
      - message: kept/rules
        command: ssh worker-1 iptables -t nat -S | grep -c 7c1e
        matches: ^3$
  - { id: others, scope: true, critical: true }
