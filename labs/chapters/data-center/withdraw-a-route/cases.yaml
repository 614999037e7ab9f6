right:
  gives-up-the-address:
    edits:
      commands.sh: |
        -ssh worker-1 birdc -s lb-2.ctl disable uplink
        +ssh worker-1 ip -n lb-2 addr del 203.0.113.80/32 dev lo
  stops-the-daemon:
    edits:
      commands.sh: |
        -ssh worker-1 birdc -s lb-2.ctl disable uplink
        +ssh worker-1 birdc -s lb-2.ctl down
  on-the-directors:
    commands:
      - ssh worker-1
      - birdc -s router.ctl disable lb2
      - for n in lb-1 lb-3; do sed -i 's/local as 65001;/local as 65001; hold time 3;/' $n.conf; birdc -s $n.ctl configure; done

wrong:
  wrong-director:
    edits:
      commands.sh: |
        -ssh worker-1 birdc -s lb-2.ctl disable uplink
        +ssh worker-1 birdc -s lb-3.ctl disable uplink
    fails: withdrawn
  one-director-left:
    edits:
      commands.sh: |
        +ssh worker-1 birdc -s lb-3.ctl disable uplink
    fails: withdrawn
  server-lost:
    move: harmful
    edits:
      commands.sh: |
        +ssh worker-1 ip -n web addr del 203.0.113.80/32 dev lo
    fails: withdrawn
    message: withdrawn/connects
  not-reloaded:
    edits:
      commands.sh: |
        -ssh worker-1 birdc -s router.ctl configure
    fails: failover
  too-slow:
    edits:
      commands.sh: |
        -ssh worker-1 "sed -i 's/hold time 240/hold time 9/' router.conf"
        +ssh worker-1 "sed -i 's/hold time 240/hold time 30/' router.conf"
    fails: failover
  static-route:
    commands:
      - ssh worker-1 birdc -s router.ctl down
      - ssh worker-1 ip -n router route add 203.0.113.80/32 nexthop via 10.40.0.11 nexthop via 10.40.0.13
    fails: failover
  one-director-only:
    commands:
      - ssh worker-1 birdc -s lb-2.ctl disable uplink
      - ssh worker-1 "sed -i 's/local as 65001;/local as 65001; hold time 3;/' lb-1.conf; birdc -s lb-1.ctl configure"
    fails: failover

redundant:
  others: without it, the answer would lose a check that it has earned; this one names the cause
blind:
  right:
    - says: Removes the VIP from the director, and restarts the sessions
      commands:
        - ssh worker-1
        - ip -n lb-2 addr del 203.0.113.80/32 dev lo
        - sed -i 's/hold time 240/hold time 6/' router.conf
        - birdc -s router.ctl configure
        - birdc -s router.ctl restart lb1
        - birdc -s router.ctl restart lb3
    - says: Stops the director's BIRD, and sets the hold time on the other directors
      commands:
        - ssh worker-1
        - birdc -s lb-2.ctl down
        - sed -i 's/local as 65001;/local as 65001; hold time 9;/' lb-1.conf lb-3.conf
        - birdc -s lb-1.ctl configure
        - birdc -s lb-3.ctl configure
  wrong:
    - says: Edits the hold time without reloading
      commands:
        - ssh worker-1
        - birdc -s lb-2.ctl disable uplink
        - sed -i 's/hold time 240/hold time 6/' router.conf
    - says: Shortens the hold time of only one director
      commands:
        - ssh worker-1
        - birdc -s lb-2.ctl disable uplink
        - sed -i 's/local as 65001;/local as 65001; hold time 9;/' lb-1.conf
        - birdc -s lb-1.ctl configure
    - says: Overrides BGP with a static route
      commands:
        - ssh worker-1
        - sed -i 's/hold time 240/hold time 6/' router.conf
        - birdc -s router.ctl configure
        - ip -n router route add 203.0.113.80/32 nexthop via 10.40.0.11 nexthop via 10.40.0.13
