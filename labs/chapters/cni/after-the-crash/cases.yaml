# Another Pod is no harmless detour here, because it may take the freed address.
standard: [two-detours]
right:
  deletes-and-adds:
    commands:
      - ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.4
      - ssh worker-2 ip route del 10.244.0.0/24
      - ssh worker-2 ip route add 10.244.0.0/24 via 192.168.64.7
  second-address:
    commands:
      - ssh worker-1 ip addr add 192.168.64.3/24 dev eth0
      - ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.4

wrong:
  only-the-route:
    commands:
      - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.7
    fails: starts
    message: no-address
    move: half-repair
  wrong-node:
    commands:
      - ssh worker-1 ip route replace 10.244.1.0/24 via 192.168.64.4
    fails: replies
    message: old-address
  route-on-the-crashed-node:
    commands:
      - ssh worker-1 ip route replace 10.244.0.0/24 via 192.168.64.7
    fails: replies
    message: own-pods
  via-the-pod:
    commands:
      - ssh worker-2 ip route replace 10.244.0.0/24 via 10.244.0.2
    fails: replies
    message: refused-route
  routes-its-own-pods-away:
    commands:
      - ssh worker-1 ip route replace 10.244.0.0/24 via 192.168.64.4
    fails: replies
    message: own-pods
  no-route:
    commands:
      - ssh worker-2 ip route del 10.244.0.0/24
    fails: replies
  last-file:
    commands:
      - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.7
      - ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.5
    fails: starts
    message: reserved
    move: harmful
  all-files:
    commands:
      - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.7
      - ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.*
    fails: starts
    message: reserved
  moves-to-another-node:
    commands:
      - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.7
      - kubectl delete pod web-4
      - kubectl run web-4 --image=nginx:alpine --overrides='{"spec":{"nodeName":"worker-2"}}'
    fails: starts
    message: moved
  routes-one-pod:
    commands:
      - ssh worker-2 ip route replace 10.244.0.2/32 via 192.168.64.7
      - ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.4
    fails: replies
  routes-each-pod:
    commands:
      - for n in 2 3 5; do ssh worker-2 ip route add 10.244.0.$n via 192.168.64.7; done
      - ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.4
    fails: replies
    message: too-narrow
  default-route:
    commands:
      - ssh worker-2 ip route del 10.244.0.0/24
      - ssh worker-2 ip route replace default via 192.168.64.7
      - ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.4
    fails: replies
    message: too-wide
  refused-after-a-mistake:
    commands:
      - ssh worker-2 ip route add 10.244.0.0/24 via 192.168.64.7
    fails: replies
    message: refused
  deletes-web-4:
    commands:
      - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.7
      - kubectl delete pod web-4
    fails: starts
    message: gone
  deletes-web-1:
    commands:
      - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.7
      - kubectl delete pod web-1
    fails: replies
    message: deleted
  widens-the-range:
    commands:
      - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.7
      - ssh worker-1 sed -i s/10.244.0.5/10.244.0.9/ /etc/cni/net.d/pods.conflist
    fails: starts
    message: leaked
  routes-the-new-pod-away:
    commands:
      - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.7
      - ssh worker-2 ip route add 10.244.0.4 via 192.168.64.3
      - ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.4
    fails: replies
    message: silent

blind:
  right:
    - says: Route, file
      commands:
        - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.7
        - ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.4
    - says: File, del and add
      commands:
        - ssh worker-1 mv /var/lib/cni/networks/pods/10.244.0.4 /tmp
        - ssh worker-2 ip route del 10.244.0.0/24
        - ssh worker-2 ip route add 10.244.0.0/24 via 192.168.64.7
  wrong:
    - says: Live file
      commands:
        - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.7
        - ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.3
    - says: Deletes a running Pod
      commands:
        - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.7
        - kubectl delete pod web-1
