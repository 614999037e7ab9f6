covers: { cka: architecture/kubeadm }
chapter: install
variables:
  name: api.<<elsewhere>>.example
  flannel: https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
cluster:
  kubeadm: bare
  nodes: { control-plane: { needs: [] } }
durationSeconds: 25
checks:
  - id: initialized
    points: 2
    conditions:
      - { object: node/control-plane, field: spec.podCIDR, matches: ^10\.244\. }
      - command: ssh control-plane openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -ext subjectAltName
        contains: DNS:<<name>>
  - id: network
    points: 2
    conditions:
      - { command: kubectl get node control-plane --no-headers, matches: "^control-plane +Ready " }
  - id: schedulable
    conditions:
      - object: node/control-plane
        phrase: taints
        cel: '!object.spec.?taints.orValue([]).exists(t, t.key == "node-role.kubernetes.io/control-plane" && t.effect != "PreferNoSchedule")'
        observed: object.spec.?taints.orValue([])
solution: |
  ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16 --apiserver-cert-extra-sans=<<name>>
  kubectl apply -f <<flannel>>
  kubectl taint node control-plane node-role.kubernetes.io/control-plane-
right:
  all-nodes: { replace: { node control-plane node-role: nodes --all node-role } }
wrong:
  name-forgotten: { replace: { " --apiserver-cert-extra-sans=<<name>>": "" }, fails: initialized }
  no-network: { replace: { kubectl apply -f <<flannel>>: "" }, fails: network }
