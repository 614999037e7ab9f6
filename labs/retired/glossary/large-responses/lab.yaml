schema: workbook.lab/v2
version: 2
seed: 3711
answer: commands
setUp:
  - kubectl run client --image=curlimages/curl:8.16.0 --overrides='{"spec":{"nodeName":"worker-1"}}' --command -- sleep 100000
  - kubectl run web --image=nginx:1.27 --overrides='{"spec":{"nodeName":"worker-2"}}'
  - sleep 20
  - kubectl exec web -- sh -c 'seq 1500 > /usr/share/nginx/html/report'
  - ssh worker-1 'ip link set eth0 mtu 1400; iptables -A OUTPUT -p icmp -j DROP'
  - ssh worker-2 'ip link set eth0 mtu 1400; iptables -A OUTPUT -p icmp -j DROP'
  - sleep 45
mustSurvive: [Pod default/*]
durationSeconds: 60

checks:
  - id: downloads
    points: 2
    conditions:
      # The download is also tried in the opposite direction, between new Pods at the end of their nodes' ranges.
      - after: &new-pods
          - ssh worker-1 'for file in /var/lib/cni/networks/*/last_reserved_ip.0; do printf 10.244.0.253 > $file; done'
          - ssh worker-2 'for file in /var/lib/cni/networks/*/last_reserved_ip.0; do printf 10.244.1.253 > $file; done'
          - kubectl run new-web --image=nginx:1.27 --overrides='{"spec":{"nodeName":"worker-1"}}'
          - kubectl run new-client --image=curlimages/curl:8.16.0 --overrides='{"spec":{"nodeName":"worker-2"}}' --command -- sleep 100000
          - sleep 20
          - kubectl exec new-web -- sh -c 'seq 1500 > /usr/share/nginx/html/report'
        command: kubectl exec client -- curl -sf -m 1 -o /dev/null $(kubectl get pod web -o jsonpath={.status.podIP})/report
      - message: downloads/all
        after: *new-pods
        command: kubectl exec new-client -- curl -sf -m 1 -o /dev/null $(kubectl get pod new-web -o jsonpath={.status.podIP})/report
  - id: limits
    guard: true
    conditions:
      - each: [worker-1, worker-2]
        message: limits/mtu
        command: ssh <<id>> ip link show eth0
        cel: stdout.contains(" mtu 1400 ")
        observed: '"<<id>>: " + stdout.find("mtu \\d+")'
      # To each node from a Pod of either node and from the other node, and to its bridge.
      - each:
          client: { from: kubectl exec client --, to: 192.168.64.3 192.168.64.4 10.244.0.1 }
          new-client: { from: kubectl exec new-client --, to: 192.168.64.3 192.168.64.4 10.244.1.1 }
          worker-1: { from: ssh worker-1, to: 192.168.64.4 }
          worker-2: { from: ssh worker-2, to: 192.168.64.3 }
        message: limits/ping
        after: *new-pods
        command: for ip in <<to>>; do <<from>> ping -c 1 -W 1 $ip >/dev/null && echo $ip; done; true
        cel: stdout == ""
        observed: stdout.find(".*")
  - { id: others, scope: true }
