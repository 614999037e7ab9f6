schema: workbook.lab/v2
version: 3
seed: 3712
answer: commands
cluster:
  policies: enforced
  outside:
    - { name: server-1, ip: 198.51.100.7, ports: [80], tellsCaller: true }
setUp:
  - kubectl run web-1 --image=curlimages/curl:8.16.0 --labels=app=web --overrides='{"spec":{"nodeName":"worker-1"}}' --command -- sleep 100000
  - kubectl run web-2 --image=curlimages/curl:8.16.0 --labels=app=web --overrides='{"spec":{"nodeName":"worker-2"}}' --command -- sleep 100000
  - kubectl run orders --image=nginx:1.27 --labels=app=orders --overrides='{"spec":{"nodeName":"worker-2"}}'
  - kubectl expose pod orders --port=80 --target-port=8080 --cluster-ip=10.96.0.44
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: orders
    spec:
      podSelector:
        matchLabels:
          app: orders
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  app: website
          ports:
            - port: 80
    EOF
  - sleep 20
  - ssh worker-1 'iptables -A FORWARD -d 198.51.100.7 -j DROP; iptables -A FORWARD -p udp -j DROP'
  - ssh worker-2 'ip route replace 10.244.0.0/24 via 192.168.64.30; sysctl -w net.bridge.bridge-nf-call-iptables=0'
  - sleep 45
mayChange: [Service default/orders, NetworkPolicy default/orders]
mustSurvive: [Pod default/*]
durationSeconds: 60

picture:
  view: packets
  calls:
    - { from: web-1, to: DNS, label: dig orders, command: dig +time=4 +tries=1 orders.default.svc.cluster.local }
    - { from: web-1, to: orders, label: Pod IP, command: curl -s -m 4 $IP, later: true }
    - { from: web-1, to: orders, label: Service, command: curl -s -m 4 10.96.0.44, later: true }
    - { from: web-2, to: orders, label: Service, command: curl -s -m 4 10.96.0.44, later: true }
    - from: stranger
      to: orders
      command: curl -s -m 2 $IP
      fails: true
      spare: true
      after:
        - kubectl run stranger --image=curlimages/curl:8.16.0 --overrides='{"spec":{"nodeName":"worker-1"}}' --command -- sleep 100
        - sleep 5
    - { from: web-1, to: server-1, command: curl -s -m 2 198.51.100.7, fails: true, spare: true }
  facts:
    udp:
      source: worker-1
      value: [udp -j DROP, DROP udp, DROP 17]
      look: ssh worker-1 'ip route; iptables -S'
      hides: [call 1]
    policy:
      source: networkpolicies
      value: app=website
      look: kubectl describe services,networkpolicies
      hides: [call 2]
    route: { source: worker-2, value: 192.168.64.30, look: ssh worker-2 'ip route; iptables -S', hides: [call 2] }
    port:
      source: [services, endpoints, endpointslices]
      value: "8080"
      look: kubectl describe services,networkpolicies
      hides: [call 3, call 4]
    bridge:
      {
        source: worker-2,
        value: bridge-nf-call-iptables = 0,
        look: ssh worker-2 sysctl -a | grep -e ip_forward -e bridge,
        hides: [call 4],
      }

checks:
  - { id: name, points: 2, code: true }
  - { id: pod, points: 2, code: true }
  - { id: service, points: 2, code: true }
  - { id: tracker, guard: true, critical: true, code: true }
  - { id: others, scope: true, critical: true }

diagnoses:
  - { message: service/no-policy, checks: [service], objects: networkpolicies, cel: objects.size() == 0 }

replies:
  harms: [service/only-web, service/no-policy]
  milestones:
    - check: pod
      message: route
      command: ssh worker-2 ip route get 10.244.0.200
      matches: via 192\.168\.64\.3\b
    - check: pod
      message: policy
      command: kubectl describe networkpolicy orders
      matches: app=web\b
