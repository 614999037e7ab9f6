schema: workbook.lab/v2
version: 4
seed: 103
answer: commands
kind: fault injection
claims: [000-84, 000-91, 003-18, 003-19]
simulatedOnly: commands
cluster: { workers: 5, policies: enforced }
files: [pods.yaml, policy.yaml, 05-pods.conflist]
setUp:
  - ssh worker-5 'cat > /etc/cni/net.d/05-pods.conflist' < 05-pods.conflist
  - kubectl apply -f pods.yaml -f policy.yaml
  - kubectl wait --for=condition=Ready pods --all --timeout=30s
  - sleep 3
  - ssh worker-1 iptables -t nat -I POSTROUTING -s 10.244.0.0/16 -d 10.244.0.0/16 -j MASQUERADE
  - ssh worker-2 ip route del 10.244.3.0/24
  - ssh worker-3 sysctl -w net.ipv4.ip_forward=0

predictions:
  - id: troubles
    kind: table
    rows: [ann, ben, cem, dan, vault]
    columns:
      - { id: rule, kind: choice, options: [own-ip, reach, no-nat, none] }

picture:
  view: packets
  calls:
    - { from: ann, to: shop, command: &curl curl -s -m 4 $IP }
    - { from: ben, to: shop, command: *curl, later: true }
    - { from: cem, to: shop, command: *curl, later: true }
    - { from: dan, to: shop, command: *curl, later: true }
    - { from: shop, to: vault, command: *curl, fails: true }
  facts:
    nat:
      source: worker-1
      value: [10.244.0.0/16 -d 10.244.0.0/16 -j MASQUERADE, MASQUERADE*10.244.0.0/16 10.244.0.0/16]
      look: ssh worker-1 'ip route; iptables -t nat -S; sysctl net.ipv4.ip_forward'
      hides: [call 1]
    route:
      source: worker-2
      value: 10.244.2.0/24 via
      lacks: 10.244.3.0/24 via
      look: ssh worker-2 'ip route; iptables -t nat -S; sysctl net.ipv4.ip_forward'
      hides: [call 2]
    forwarding:
      source: worker-3
      value: [ip_forward = 0, "\n0\n"]
      look: ssh worker-3 'ip route; iptables -t nat -S; sysctl net.ipv4.ip_forward'
      hides: [call 3]
    range:
      source: [pods, worker-5]
      value: [dan*10.244.3, subnet 10.244.3.0/24, 10.244.3.0/24 dev cni0]
      look: kubectl get pods -o wide
      hides: [call 4]

checks:
  - id: troubles
    points: 4
    prediction: troubles
    diagnoses:
      - { cell: vault/rule, answer: reach, message: policy, misconception: network-model/all-must-connect }
      - { cell: dan/rule, answer: none, message: himself, misconception: network-model/answered-means-no-nat }
      - { cell: ann/rule, answer: none, message: works, misconception: network-model/answered-means-no-nat }
  - { id: ann, points: 2, code: true }
  - { id: ben, points: 2, code: true }
  - { id: cem, points: 2, code: true }
  - { id: dan, points: 2, code: true }
  - { id: vault, guard: true, critical: true, code: true }

replies:
  mayBreak: [moved]
  milestones:
    - check: dan
      message: range
      command: ssh worker-5 'cat /etc/cni/net.d/*' | grep -o '10.244.[0-9]*.0/24' | head -1
      matches: ^10\.244\.4\.
