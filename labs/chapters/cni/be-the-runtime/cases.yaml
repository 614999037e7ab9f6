right:
  deletes-the-namespace-too:
    edits:
      commands.sh: |
        +ssh worker-1 ip netns del job
  other-path:
    commands:
      - ssh worker-1 'CNI_COMMAND=DEL CNI_CONTAINERID=b94f CNI_NETNS=/var/run/netns/job CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json'
      - ssh worker-1 'CNI_COMMAND=ADD CNI_CONTAINERID=e52a CNI_NETNS=/var/run/netns/api CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json'
  logs-in:
    commands:
      - ssh worker-1
      - CNI_COMMAND=DEL CNI_CONTAINERID=b94f CNI_NETNS=/run/netns/job CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json
      - CNI_COMMAND=ADD CNI_CONTAINERID=e52a CNI_NETNS=/run/netns/api CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json
  deletes-twice:
    commands:
      - ssh worker-1 'CNI_COMMAND=DEL CNI_CONTAINERID=b94f CNI_NETNS=/run/netns/job CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json'
      - ssh worker-1 'CNI_COMMAND=DEL CNI_CONTAINERID=b94f CNI_NETNS=/run/netns/job CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json'
      - ssh worker-1 'CNI_COMMAND=ADD CNI_CONTAINERID=e52a CNI_NETNS=/run/netns/api CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json'

wrong:
  only-adds:
    commands:
      - ssh worker-1 'CNI_COMMAND=ADD CNI_CONTAINERID=e52a CNI_NETNS=/run/netns/api CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json'
    fails: removed
    message: removed/interface
  name-as-id:
    commands:
      - ssh worker-1 'CNI_COMMAND=DEL CNI_CONTAINERID=job CNI_NETNS=/run/netns/job CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json'
      - ssh worker-1 'CNI_COMMAND=ADD CNI_CONTAINERID=e52a CNI_NETNS=/run/netns/api CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json'
    fails: removed
  removes-the-file:
    commands:
      - ssh worker-1 'ip netns del job; rm /var/lib/cni/networks/apps/10.12.0.11'
      - ssh worker-1 'CNI_COMMAND=ADD CNI_CONTAINERID=e52a CNI_NETNS=/run/netns/api CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json'
    fails: removed
  only-deletes:
    commands:
      - ssh worker-1 'CNI_COMMAND=DEL CNI_CONTAINERID=b94f CNI_NETNS=/run/netns/job CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json'
    fails: added
    message: added/address
  another-id:
    commands:
      - ssh worker-1 'CNI_COMMAND=DEL CNI_CONTAINERID=b94f CNI_NETNS=/run/netns/job CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json'
      - ssh worker-1 'CNI_COMMAND=ADD CNI_CONTAINERID=api CNI_NETNS=/run/netns/api CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json'
    fails: added
    message: added/reserved
  clears-the-reservation-of-db:
    edits:
      commands.sh: |
        +ssh worker-1 rm /var/lib/cni/networks/apps/10.12.0.10
    fails: kept
  flushes-the-rules:
    edits:
      commands.sh: |
        +ssh worker-1 iptables -t nat -F POSTROUTING
    fails: added
    message: added/rules
  deletes-a-rule-of-db:
    edits:
      commands.sh: |
        +ssh worker-1 iptables -t nat -D POSTROUTING $(ssh worker-1 iptables -t nat -S POSTROUTING | grep '^-A' | grep -n 7c1e | cut -d: -f1)
    fails: kept
    message: kept/rules
  deletes-a-service:
    edits:
      commands.sh: |
        +kubectl delete service kubernetes
    fails: others
    message: out-of-scope

blind:
  right:
    - says: Calls the bridge plugin with DEL for job and with ADD for api
      commands:
        - ssh worker-1
        - CNI_COMMAND=DEL CNI_CONTAINERID=b94f CNI_NETNS=/var/run/netns/job CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json
        - CNI_COMMAND=ADD CNI_CONTAINERID=e52a CNI_NETNS=/var/run/netns/api CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json
        - exit
    - says: Exports the variables, pipes the configuration into the plugin and deletes the finished namespace
      commands:
        - ssh worker-1
        - export CNI_PATH=/opt/cni/bin CNI_IFNAME=eth0
        - export CNI_COMMAND=DEL CNI_CONTAINERID=b94f CNI_NETNS=/run/netns/job
        - cat /root/apps.json | /opt/cni/bin/bridge
        - ip netns del job
        - export CNI_COMMAND=ADD CNI_CONTAINERID=e52a CNI_NETNS=/run/netns/api
        - cat /root/apps.json | /opt/cni/bin/bridge
        - exit
  wrong:
    - says: Cleans up by hand and removes only the jump, so the masquerading rule of job remains in its chain
      commands:
        - ssh worker-1
        - ip netns exec job ip link del eth0
        - rm /var/lib/cni/networks/apps/10.12.0.11
        - 'iptables -t nat -D POSTROUTING -s 10.12.0.11/32 -m comment --comment ''name: "apps" id: "b94f"'' -j CNI-e3071eed0b90058531a07839'
        - CNI_COMMAND=ADD CNI_CONTAINERID=e52a CNI_NETNS=/var/run/netns/api CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json
        - exit
    - says: Renames the interface of job before DEL, so job keeps an interface although nothing of it may remain
      commands:
        - ssh worker-1
        - ip netns exec job ip addr flush dev eth0
        - ip netns exec job ip link set eth0 down
        - ip netns exec job ip link set eth0 name old0
        - CNI_COMMAND=DEL CNI_CONTAINERID=b94f CNI_NETNS=/var/run/netns/job CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json
        - CNI_COMMAND=ADD CNI_CONTAINERID=e52a CNI_NETNS=/var/run/netns/api CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json
        - exit
    - says: Reserves the address with host-local and wires api by hand, although the bridge plugin must connect it
      commands:
        - ssh worker-1
        - CNI_COMMAND=DEL CNI_CONTAINERID=b94f CNI_NETNS=/var/run/netns/job CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json
        - CNI_COMMAND=ADD CNI_CONTAINERID=e52a CNI_NETNS=/var/run/netns/api CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/host-local < /root/apps.json
        - ip link add vethapi type veth peer name eth0 netns api
        - ip link set vethapi master apps0
        - ip link set vethapi up
        - ip netns exec api ip addr add 10.12.0.11/24 dev eth0
        - ip netns exec api ip link set eth0 up
        - exit
