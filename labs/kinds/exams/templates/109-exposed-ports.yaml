covers: { cks: system/network }
chapter: components
variables:
  component: [{ name: kube-scheduler, port: 10259 }, { name: kube-controller-manager, port: 10257 }]
  manifests: /etc/kubernetes/manifests
  status: curl -fsSk -m 2
cluster: { kubeadm: true }
setUp:
  - sleep 5
  - ssh control-plane "cd <<manifests>>; sed -i s/address=127.0.0.1/address=0.0.0.0/ <<component.name>>.yaml; sed -i s/127.0.0.1:2381/0.0.0.0:2381/ etcd.yaml"
  - sleep 40
durationSeconds: 45
checks:
  - id: found
    conditions:
      - { command: cat /opt/answers/ports.txt, matches: '^(2381\s+<<component.port>>|<<component.port>>\s+2381)$' }
  - id: component
    points: 2
    conditions:
      - {
          command: "ssh worker-1 <<status>> https://192.168.64.2:<<component.port>>/healthz",
          matches: '^curl: \((7|28)\)',
        }
  - id: etcd
    points: 2
    conditions: [{ command: "ssh worker-1 <<status>> http://192.168.64.2:2381/health", matches: '^curl: \((7|28)\)' }]
  - id: local
    guard: true
    conditions:
      - { command: "ssh control-plane <<status>> https://127.0.0.1:<<component.port>>/healthz" }
      - { command: "ssh control-plane <<status>> http://127.0.0.1:2381/health" }
      - { command: kubectl get nodes --request-timeout=5s }
solution: |
  ssh control-plane
  ss -ltnp | grep -v 127.0.0.1
  sed -i s/address=0.0.0.0/address=127.0.0.1/ <<manifests>>/<<component.name>>.yaml
  sed -i s/0.0.0.0:2381/127.0.0.1:2381/ <<manifests>>/etcd.yaml
  exit
  printf '%s\n' 2381 <<component.port>> > /opt/answers/ports.txt
right:
  other-order: { replace: { 2381 <<component.port>>: <<component.port>> 2381 } }
  firewall:
    script: |
      for port in 2381 <<component.port>>; do ssh control-plane iptables -A INPUT -p tcp --dport $port ! -i lo -j DROP; done
      printf '%s\n' 2381 <<component.port>> > /opt/answers/ports.txt
wrong:
  address-of-the-node: { replace: { address=127.0.0.1: address=192.168.64.2 }, fails: component }
  metrics-removed: { replace: { "s/0.0.0.0:2381/127.0.0.1:2381/": /listen-metrics/d }, fails: local }
