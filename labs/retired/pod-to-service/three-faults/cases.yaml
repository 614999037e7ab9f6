right:
  other-order:
    says: the last node first
    commands:
      - ssh worker-3 iptables -t raw -D PREROUTING -s 10.244.0.0/16 -j NOTRACK
      - ssh worker-2 sysctl -w net.bridge.bridge-nf-call-iptables=1
      - ssh worker-1 sysctl -w net.netfilter.nf_conntrack_max=262144
  flushed-raw:
    says: the table raw is emptied
    edits:
      commands.sh: |
        -ssh worker-3 iptables -t raw -D PREROUTING -s 10.244.0.0/16 -j NOTRACK
        +ssh worker-3 iptables -t raw -F
  smaller-table:
    says: room for 1,000
    edits:
      commands.sh: |
        -ssh worker-1 sysctl -w net.netfilter.nf_conntrack_max=262144
        +ssh worker-1 sysctl -w net.netfilter.nf_conntrack_max=1000

wrong:
  causes-worker-1-cause-no-endpoint:
    says: "worker-1/cause: no-endpoint"
    answers: { causes/worker-1/cause: no-endpoint }
    fails: causes
    message: causes/no-endpoint
  causes-worker-2-cause-untracked:
    says: "worker-2/cause: untracked"
    answers: { causes/worker-2/cause: untracked }
    fails: causes
  causes-worker-3-cause-full:
    says: "worker-3/cause: full"
    answers: { causes/worker-3/cause: full }
    fails: causes
  new-pods:
    says: the Pods are made again
    edits:
      commands.sh: |
        -ssh worker-1 sysctl -w net.netfilter.nf_conntrack_max=262144
        +kubectl delete pods --all --now
        +kubectl apply -f shop.yaml
        +sleep 12
    fails: worker-1
  emptied:
    says: the full table is emptied
    edits:
      commands.sh: |
        -ssh worker-1 sysctl -w net.netfilter.nf_conntrack_max=262144
        +ssh worker-1 conntrack -F
    fails: worker-1
    message: worker-1/again
  a-bit-more:
    says: room for one more
    edits:
      commands.sh: |
        -ssh worker-1 sysctl -w net.netfilter.nf_conntrack_max=262144
        +ssh worker-1 sysctl -w net.netfilter.nf_conntrack_max=6
    fails: worker-1
    message: worker-1/again
  no-bridge:
    says: worker-2 is forgotten
    edits:
      commands.sh: |
        -ssh worker-2 sysctl -w net.bridge.bridge-nf-call-iptables=1
    fails: worker-2
  flushed-bridge:
    says: worker-2 forgets its connections
    edits:
      commands.sh: |
        -ssh worker-2 sysctl -w net.bridge.bridge-nf-call-iptables=1
        +ssh worker-2 conntrack -F
    fails: worker-2
  restarted-proxy:
    says: the rule stays
    edits:
      commands.sh: |
        -ssh worker-3 iptables -t raw -D PREROUTING -s 10.244.0.0/16 -j NOTRACK
        +ssh worker-3 conntrack -F
    fails: worker-3
  all-rules:
    says: all rules for addresses go
    edits:
      commands.sh: |
        +ssh worker-3 iptables -t nat -F
        +ssh worker-3 iptables -t nat -F KUBE-SERVICES
    fails: worker-3

standard: [answers]

blind:
  right:
    - says: Raises the conntrack limit, enables bridge filtering and deletes the NOTRACK rule
    - says: Writes to /proc and flushes the raw chain that holds only the faulty rule
      commands:
        - ssh worker-1 'echo 65536 > /proc/sys/net/netfilter/nf_conntrack_max'
        - ssh worker-2 'echo 1 > /proc/sys/net/bridge/bridge-nf-call-iptables'
        - ssh worker-3 iptables -t raw -F PREROUTING
    - says: Raises the table size, enables bridge filtering and deletes the NOTRACK rule
    - says: Allows exactly 100 connections, writes to /proc and flushes the raw chain that holds only the faulty rule
      commands:
        - ssh worker-1
        - echo 100 > /proc/sys/net/netfilter/nf_conntrack_max
        - conntrack -F
        - exit
        - ssh worker-2
        - echo 1 > /proc/sys/net/bridge/bridge-nf-call-iptables
        - exit
        - ssh worker-3 iptables -t raw -F PREROUTING
  wrong:
    - says: Only empties the conntrack table of worker-1, so seven consecutive connections do not succeed
      edits:
        commands.sh: |
          -ssh worker-1 sysctl -w net.netfilter.nf_conntrack_max=262144
          +ssh worker-1 conntrack -F
    - says: Masquerades the traffic between Pods on worker-2 instead of repairing its fault
      commands:
        - ssh worker-1 sysctl -w net.netfilter.nf_conntrack_max=262144
        - ssh worker-3 iptables -t raw -D PREROUTING -s 10.244.0.0/16 -j NOTRACK
        - ssh worker-2 iptables -t nat -I POSTROUTING -s 10.244.0.0/16 -d 10.244.0.0/16 -j MASQUERADE
    - says: Sends the client of worker-2 to another node's Pod instead of repairing worker-2
      commands:
        - ssh worker-1 sysctl -w net.netfilter.nf_conntrack_max=262144
        - ssh worker-3 iptables -t raw -D PREROUTING -s 10.244.0.0/16 -j NOTRACK
        - kubectl patch service shop -p '{"spec":{"internalTrafficPolicy":"Cluster"}}'
        - kubectl label pod shop-2 app-
        - sleep 10
    - says: Leaves room for 99 connections instead of at least 100
      edits:
        commands.sh: |
          -ssh worker-1 sysctl -w net.netfilter.nf_conntrack_max=262144
          +ssh worker-1 sysctl -w net.netfilter.nf_conntrack_max=99
    - says: Bypasses the NOTRACK rule with an earlier ACCEPT instead of removing the cause
      edits:
        commands.sh: |
          -ssh worker-3 iptables -t raw -D PREROUTING -s 10.244.0.0/16 -j NOTRACK
          +ssh worker-3 iptables -t raw -I PREROUTING -s 10.244.2.0/24 -j ACCEPT
    - says: Narrows the NOTRACK rule to the upper half of the Pod CIDR, although any Pod on the node must work
      edits:
        commands.sh: |
          +ssh worker-3 iptables -t raw -A PREROUTING -s 10.244.2.128/25 -j NOTRACK

survivors:
  word:1/5: any table that is larger will do
evidence:
  causes: { source: "https://github.com/torvalds/linux/blob/master/net/netfilter/nf_conntrack_core.c" }
