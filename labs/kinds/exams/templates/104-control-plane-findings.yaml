covers: { cks: setup/benchmark }
chapter: audit
variables:
  modes: [AlwaysAllow, "Node,RBAC,AlwaysAllow"]
  mode: ["755", "777", "750"]
  manifest: /etc/kubernetes/manifests/kube-apiserver.yaml
cluster: { kubeadm: true }
setUp:
  - sleep 5
  - ssh control-plane "sed -i s/=Node,RBAC/=<<modes>>/ <<manifest>>; chmod <<mode>> /var/lib/etcd"
  - sleep 40
durationSeconds: 60
checks:
  - id: authorized
    points: 2
    conditions: [{ command: kubectl auth can-i list secrets --as=visitor, matches: ^no }]
  - id: profiling
    conditions: [{ command: kubectl get --raw /debug/pprof/, fails: true, contains: NotFound }]
  - id: tls
    conditions:
      - { command: "curl -sSk --tls-max 1.2 https://control-plane:6443/livez", matches: alert protocol version }
  - id: data
    conditions: [{ command: ssh control-plane stat -c %a /var/lib/etcd, matches: ^700$ }]
  - id: serving
    guard: true
    conditions:
      - { command: kubectl get nodes --request-timeout=5s }
      - { command: ssh worker-1 kubectl --kubeconfig /etc/kubernetes/kubelet.conf get node worker-1 }
solution: |
  ssh control-plane
  chmod 700 /var/lib/etcd
  sed -i 's/--authorization-mode=.*/--authorization-mode=Node,RBAC\n    - --profiling=false\n    - --tls-min-version=VersionTLS13/' <<manifest>>
  exit
right:
  other-order: { replace: { "Node,RBAC": "RBAC,Node", chmod 700: chmod go-rwx } }
wrong:
  still-allowed: { replace: { "Node,RBAC": "Node,RBAC,AlwaysAllow" }, fails: authorized }
  kubelets-locked-out: { replace: { "Node,RBAC": RBAC }, fails: serving }
  default-version: { replace: { TLS13: TLS12 }, fails: tls }
