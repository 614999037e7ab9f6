right:
  deletes-the-pods:
    edits:
      commands.sh: |
        -kubectl rollout restart deployment/client deployment/files
        +kubectl delete pods --all
  restarts-all:
    edits:
      commands.sh: |
        -kubectl rollout restart deployment/client deployment/files
        +kubectl rollout restart deployment
  a-new-file:
    commands:
      - ssh worker-1 'sed s/1500/1350/ /etc/cni/net.d/05-overlay.conflist > /etc/cni/net.d/01-overlay.conflist'
      - ssh worker-2 'sed s/1500/1350/ /etc/cni/net.d/05-overlay.conflist > /etc/cni/net.d/01-overlay.conflist'
      - kubectl rollout restart deployment/client deployment/files

wrong:
  forgets-the-overhead:
    commands:
      - ssh worker-1 sed -i s/1500/1400/ /etc/cni/net.d/05-overlay.conflist
      - ssh worker-2 sed -i s/1500/1400/ /etc/cni/net.d/05-overlay.conflist
      - kubectl rollout restart deployment client files
    fails: new-pods
  usual-value:
    commands:
      - ssh worker-1 'sed -i s/1500/1450/ /etc/cni/net.d/05-overlay.conflist'
      - ssh worker-2 'sed -i s/1500/1450/ /etc/cni/net.d/05-overlay.conflist'
      - kubectl rollout restart deployment/client deployment/files
    fails: new-pods
  smaller-than-needed:
    commands:
      - ssh worker-1 'sed -i s/1500/1200/ /etc/cni/net.d/05-overlay.conflist'
      - ssh worker-2 'sed -i s/1500/1200/ /etc/cni/net.d/05-overlay.conflist'
      - kubectl rollout restart deployment/client deployment/files
    fails: new-pods
  one-node:
    move: half-repair
    edits:
      commands.sh: |
        -ssh worker-1 'sed -i s/1500/1350/ /etc/cni/net.d/05-overlay.conflist'
    fails: new-pods
  reverts-the-file:
    edits:
      commands.sh: |
        +sleep 20
        +ssh worker-1 sed -i s/1350/1500/ /etc/cni/net.d/05-overlay.conflist
    fails: new-pods
  no-restart:
    edits:
      commands.sh: |
        -kubectl rollout restart deployment/client deployment/files
    fails: download
    message: download/old
  scales-instead:
    edits:
      commands.sh: |
        +kubectl scale deployment/files --replicas=2
    fails: download
    message: download/changed
  breaks-the-route:
    edits:
      commands.sh: |
        +ssh worker-2 ip route del 10.244.0.0/24
    fails: download
  raises-the-tunnel:
    edits:
      commands.sh: |
        +ssh worker-2 ip link set vxlan0 mtu 1500
    fails: network
  flushes-the-firewall:
    move: harmful
    edits:
      commands.sh: |
        +ssh worker-2 iptables -F OUTPUT
    fails: network
    message: network/firewall
  deletes-a-service:
    edits:
      commands.sh: |
        +kubectl delete service kubernetes
    fails: others
    message: out-of-scope

blind:
  right:
    - says: Sets the MTU to 1350 in the CNI configuration of both nodes and restarts both Deployments
      commands:
        - ssh worker-1
        - sed -i 's/1500/1350/' /etc/cni/net.d/05-overlay.conflist
        - exit
        - ssh worker-2
        - sed -i 's/1500/1350/' /etc/cni/net.d/05-overlay.conflist
        - exit
        - kubectl rollout restart deployment/client deployment/files
        - sleep 45
    - says: Adds a CNI configuration that sorts first on both nodes and deletes the Pods
      commands:
        - ssh worker-1
        - |-
          cat > /etc/cni/net.d/01-tunnel.conflist <<'CONF'
          {
            "cniVersion": "1.0.0",
            "name": "overlay",
            "plugins": [
              {
                "type": "bridge",
                "bridge": "cni0",
                "isDefaultGateway": true,
                "mtu": 1350,
                "ipam": { "type": "host-local", "ranges": [[{ "subnet": "10.244.0.0/24" }]] }
              }
            ]
          }
          CONF
        - exit
        - ssh worker-2
        - |-
          cat > /etc/cni/net.d/01-tunnel.conflist <<'CONF'
          {
            "cniVersion": "1.0.0",
            "name": "overlay",
            "plugins": [
              {
                "type": "bridge",
                "bridge": "cni0",
                "isDefaultGateway": true,
                "mtu": 1350,
                "ipam": { "type": "host-local", "ranges": [[{ "subnet": "10.244.1.0/24" }]] }
              }
            ]
          }
          CONF
        - exit
        - kubectl delete pods --all
        - sleep 20
  wrong:
    - says: Changes the running client Pod by hand and not the configuration of worker-1, so future Pods there get the wrong MTU
      commands:
        - ssh worker-2
        - sed -i 's/1500/1350/' /etc/cni/net.d/05-overlay.conflist
        - exit
        - ssh worker-1
        - ip -n $(ip netns | cut -d" " -f1) link set eth0 mtu 1350
        - exit
        - kubectl rollout restart deployment/files
        - sleep 45
    - says: Replaces only the Pod of files, so the Pod of client keeps an MTU that does not fit the tunnel
      commands:
        - ssh worker-1
        - sed -i 's/1500/1350/' /etc/cni/net.d/05-overlay.conflist
        - exit
        - ssh worker-2
        - sed -i 's/1500/1350/' /etc/cni/net.d/05-overlay.conflist
        - exit
        - kubectl rollout restart deployment/files
        - sleep 45
    - says: Also adds a firewall rule on worker-2, although the firewall rules must stay as they are
      commands:
        - ssh worker-1
        - sed -i 's/1500/1350/' /etc/cni/net.d/05-overlay.conflist
        - exit
        - ssh worker-2
        - sed -i 's/1500/1350/' /etc/cni/net.d/05-overlay.conflist
        - exit
        - ssh worker-2 iptables -t mangle -I FORWARD -p icmp -j ACCEPT
        - kubectl rollout restart deployment/client deployment/files
        - sleep 45
