covers: { cka: networking/connectivity }
chapter: pod-to-pod-cross-node
variables:
  k: kubectl -n <<namespace>>
  node: [worker-1, worker-2]
cluster: { workers: 2 }
setUp:
  - <<k>> run <<app>> --image=nginx:1.27-alpine --overrides='{"spec":{"nodeName":"worker-1"}}'
  - <<k>> run <<other>> --image=nginx:1.27-alpine --overrides='{"spec":{"nodeName":"worker-2"}}'
  - sleep 3
  - ssh <<node>> 'echo net.ipv4.ip_forward = 0 > /etc/sysctl.d/zz-hardening.conf; sysctl --system'
mayChange: []
durationSeconds: 1
checks:
  - id: node
    conditions: [{ command: cat /opt/answers/node.txt, matches: "^(node/)?<<node>>$" }]
  - id: connected
    points: 2
    conditions: [{ connection: { from: <<namespace>>/<<app>>, to: <<namespace>>/<<other>>, port: 80 } }]
  - id: lasting
    points: 2
    conditions:
      - { after: [ssh <<node>> sysctl --system], command: ssh <<node>> sysctl net.ipv4.ip_forward, matches: = 1$ }
solution: |
  <<k>> get pods -o wide
  for node in worker-1 worker-2; do ssh $node 'hostname; ip route; sysctl net.ipv4.ip_forward'; done
  echo <<node>> > /opt/answers/node.txt
  ssh <<node>> grep -r ip_forward /etc/sysctl.d
  ssh <<node>> 'sed -i /ip_forward/d /etc/sysctl.d/zz-hardening.conf; sysctl --system'
right:
  value-corrected: { replace: { /ip_forward/d: s/0/1/, sysctl --system: sysctl -w net.ipv4.ip_forward=1 } }
wrong:
  file-unchanged: { script: ssh <<node>> sysctl -w net.ipv4.ip_forward=1, fails: lasting }
