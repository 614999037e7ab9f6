next-door:
  wrong: the-bridge
  reads: { request: "Hostname: cart", mac: '10\.244\.0\.3 dev eth0 lladdr \S+' }

across-the-router:
  wrong: no-address

cluster-ip:
  wrong: at-the-server
  checks:
    replies: [{ command: kubectl exec shop -- curl -sS -m 1 10.96.0.60, matches: 'stock[^]*RemoteAddr: 10\.244\.0\.2:' }]

wrong-sender:
  wrong: other-node

by-name:
  wrong: without-the-dot
  undo: ["ssh control-plane ': >/var/log/coredns.log'"]
  substitutions:
    - text: kubectl scale deployment coredns -n kube-system --replicas=1
      with: "true"
      because: CoreDNS is one process already.
  checks:
    by-name: [&responds { printed: 'curl -sS stock\S*\nHostname: stock' }]
    one-query:
      - *responds
      - command: ssh control-plane cat /var/log/coredns.log | grep -aoP '"\K(AAA)?A IN stock' | sort | uniq -c
        matches: '\b1 A IN'

way-out:
  wrong: everything
  after: [attach shop]
  undo: ["ssh worker-1 iptables -t nat -D POSTROUTING -j MASQUERADE || true"]
  substitutions:
    - because: The checks enter the Pod's network namespace, because the wrong answer breaks `kubectl exec`, as the level's caveat says.
  checks:
    out:
      - each: [198.51.100.7, 198.51.100.9]
        command: inside shop curl -sS -m 1 <<id>>
        contains: 203.0.113.11
    within: [{ command: inside shop curl -sS -m 1 10.244.1.2, contains: "RemoteAddr: 10.244.0.2:" }]

way-in:
  wrong: node-port
  undo:
    - ssh worker-1 'ip link set eth0 up; ip route add default via 192.168.64.1; ip route add 10.244.1.0/24 via 192.168.64.4'
  seconds: 8
  substitutions: [{ text: sleep 60, with: sleep 8, because: This load balancer checks the nodes every few seconds. }]
  checks:
    host:
      - command: "curl -sS -m 1 -H 'Host: shop.example.com' 192.168.64.4:$(show 'service/ingress-controller -n kube-system' '.spec.ports[0].nodePort' | sed 's/<none>/80/')"
        contains: Welcome to nginx

whole-trip:
  wrong: only-the-tunnel
  checks:
    payments: [{ command: sh visit.sh, contains: 203.0.113.11 }]
    no-nat:
      - command: kubectl logs shop | awk '/^[0-9.]+ - .*GET/ { print $1 }' | sort -u
        cel: stdout in ["", "10.244.1.2"]
