right:
  opposite-order:
    commands:
      - ssh worker-2 sysctl -w net.bridge.bridge-nf-call-iptables=1
      - kubectl patch service orders -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
      - kubectl patch networkpolicy orders --type=json -p '[{"op":"replace","path":"/spec/ingress/0/from/0/podSelector/matchLabels/app","value":"web"}]'
      - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.3
      - ssh worker-1 iptables -D FORWARD -p udp -j DROP
  accepts-only-dns:
    edits:
      commands.sh: |
        -ssh worker-1 iptables -D FORWARD -p udp -j DROP
        +ssh worker-1 iptables -I FORWARD -p udp -d 10.0.0.0/8 --dport 53 -j ACCEPT
  recreates-the-service:
    edits:
      commands.sh: |
        -kubectl patch service orders -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
        +kubectl delete service orders
        +kubectl expose pod orders --port=80 --cluster-ip=10.96.0.44

wrong:
  still-drops-udp:
    edits:
      commands.sh: |
        -ssh worker-1 iptables -D FORWARD -p udp -j DROP
    fails: name
  wrong-route:
    edits:
      commands.sh: |
        -ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.3
    fails: pod
  wrong-label:
    edits:
      commands.sh: |
        -kubectl patch networkpolicy orders --type=json -p '[{"op":"replace","path":"/spec/ingress/0/from/0/podSelector/matchLabels/app","value":"web"}]'
    fails: pod
  wrong-port:
    edits:
      commands.sh: |
        -kubectl patch service orders -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
    fails: service
  bridge-bypasses-netfilter:
    edits:
      commands.sh: |
        -ssh worker-2 sysctl -w net.bridge.bridge-nf-call-iptables=1
    fails: service
    message: service/same-node
  masquerades:
    edits:
      commands.sh: |
        -ssh worker-2 sysctl -w net.bridge.bridge-nf-call-iptables=1
        +ssh worker-2 iptables -t nat -I POSTROUTING -s 10.244.1.0/24 -o cni0 -j MASQUERADE
    fails: service
    message: service/source
  deletes-the-policy:
    edits:
      commands.sh: |
        -kubectl patch networkpolicy orders --type=json -p '[{"op":"replace","path":"/spec/ingress/0/from/0/podSelector/matchLabels/app","value":"web"}]'
        +kubectl delete networkpolicy orders
    fails: service
    message: service/no-policy
  deletes-the-policy-early:
    move: harmful
    commands:
      - ssh worker-1 iptables -D FORWARD -p udp -j DROP
      - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.3
      - kubectl delete networkpolicy orders
    fails: service
    message: service/no-policy
  admits-every-pod:
    edits:
      commands.sh: |
        +kubectl patch networkpolicy orders --type=json -p '[{"op":"remove","path":"/spec/ingress/0/from"}]'
    fails: service
    message: service/only-web
  flushes-the-chain:
    edits:
      commands.sh: |
        -ssh worker-1 iptables -D FORWARD -p udp -j DROP
        +ssh worker-1 iptables -F FORWARD
    fails: tracker
  relabels-the-client:
    edits:
      commands.sh: |
        +kubectl label pod web-1 app=website --overwrite
    fails: others
    message: out-of-scope

blind:
  right:
    - says: Repairs the target port, the policy, the UDP rule, the route and the bridge setting
      commands:
        - kubectl patch service orders --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":80}]'
        - kubectl patch networkpolicy orders --type=json -p '[{"op":"replace","path":"/spec/ingress/0/from/0/podSelector/matchLabels/app","value":"web"}]'
        - ssh worker-1 iptables -D FORWARD -p udp -j DROP
        - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.3
        - ssh worker-2 sysctl -w net.bridge.bridge-nf-call-iptables=1
        - sleep 5
    - says: Recreates the Service and the policy, lets only DNS pass the UDP rule and writes the bridge setting through /proc
      commands:
        - kubectl delete service orders
        - kubectl delete networkpolicy orders
        - |-
          kubectl apply -f - <<'EOF'
          apiVersion: v1
          kind: Service
          metadata: { name: orders }
          spec:
            clusterIP: 10.96.0.44
            selector: { app: orders }
            ports:
              - { name: http, port: 80 }
          ---
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: { name: web-to-orders }
          spec:
            podSelector:
              matchLabels: { app: orders }
            ingress:
              - from:
                  - podSelector:
                      matchExpressions:
                        - { key: app, operator: In, values: [web] }
          EOF
        - ssh worker-1 iptables -I FORWARD -p udp ! -d 198.51.100.7 --dport 53 -j ACCEPT
        - ssh worker-1 iptables -I FORWARD -p udp --sport 53 -m conntrack --ctstate ESTABLISHED -j ACCEPT
        - ssh worker-2
        - ip route del 10.244.0.0/24
        - ip route add 10.244.0.0/24 via 192.168.64.3 dev eth0
        - echo 1 > /proc/sys/net/bridge/bridge-nf-call-iptables
        - exit
        - sleep 5
  wrong:
    - says: Adds app=web to the policy but keeps app=website, although only Pods labeled app=web may connect
      commands:
        - kubectl patch service orders --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":80}]'
        - kubectl patch networkpolicy orders --type=json -p '[{"op":"add","path":"/spec/ingress/0/from/-","value":{"podSelector":{"matchLabels":{"app":"web"}}}}]'
        - ssh worker-1 iptables -D FORWARD -p udp -j DROP
        - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.3
        - ssh worker-2 sysctl -w net.bridge.bridge-nf-call-iptables=1
        - sleep 5
    - says: Accepts all UDP ahead of the deliberate block, although the Pods of worker-1 must not reach 198.51.100.7
      commands:
        - kubectl patch service orders --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":80}]'
        - kubectl patch networkpolicy orders --type=json -p '[{"op":"replace","path":"/spec/ingress/0/from/0/podSelector/matchLabels/app","value":"web"}]'
        - ssh worker-1 iptables -I FORWARD -p udp -j ACCEPT
        - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.3
        - ssh worker-2 sysctl -w net.bridge.bridge-nf-call-iptables=1
        - sleep 5
    - says: Repairs the return route only for the first few addresses of worker-1, although any Pod labeled app=web must be served
      commands:
        - kubectl patch service orders --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":80}]'
        - kubectl patch networkpolicy orders --type=json -p '[{"op":"replace","path":"/spec/ingress/0/from/0/podSelector/matchLabels/app","value":"web"}]'
        - ssh worker-1 iptables -D FORWARD -p udp -j DROP
        - ssh worker-2 ip route add 10.244.0.0/28 via 192.168.64.3
        - ssh worker-2 sysctl -w net.bridge.bridge-nf-call-iptables=1
        - sleep 5

survivors:
  word:5/5: any value other than 0 turns the setting on

redundant:
  name: the last goal needs the name too; this one gives credit for the first repair
