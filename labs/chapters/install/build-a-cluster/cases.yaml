standard: [answers, two-detours]
right:
  network-before-the-worker:
    commands:
      - ssh control-plane kubeadm init --pod-network-cidr 10.244.0.0/16
      - kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
      - ssh worker-1 "$(ssh control-plane kubeadm token create --print-join-command)"
  with-an-endpoint:
    edits:
      commands.sh: |
        -ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16
        +ssh control-plane sudo kubeadm init --pod-network-cidr=10.244.0.0/16 --control-plane-endpoint=192.168.64.2
  after-a-reset:
    edits:
      commands.sh: |
        +ssh control-plane kubeadm init
        +ssh control-plane kubeadm reset -f
         ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16
wrong:
  expects-dns-to-run: { answers: { dns: running }, fails: dns, message: dns/running }
  expects-no-dns: { answers: { dns: absent }, fails: dns, message: dns/absent }
  range-without-a-prefix:
    commands: [ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0]
    fails: control-plane
  no-worker:
    edits:
      commands.sh: |
        -ssh worker-1 "$(ssh control-plane kubeadm token create --print-join-command)"
    fails: worker
  no-network:
    move: half-repair
    edits:
      commands.sh: |
        -kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
    fails: network
  no-pod-range:
    move: harmful
    edits:
      commands.sh: |
        -ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16
        +ssh control-plane kubeadm init
    fails: network
    message: network/range
redundant:
  control-plane: Nothing else can pass without an API server, but this check names the first step.
survivors:
  "twice:*": The preflight checks refuse a second init or join.
  "swap:2,3": The network can be installed before the worker joins.
blind:
  right:
    - says: Works on the node with its own token, and joins before installing Flannel
      commands:
        - ssh control-plane
        - sudo kubeadm init --pod-network-cidr 10.244.0.0/16 --apiserver-advertise-address 192.168.64.2 --token abcdef.0123456789abcdef
        - exit
        - ssh worker-1 sudo kubeadm join 192.168.64.2:6443 --token abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification
        - ssh control-plane
        - export KUBECONFIG=/etc/kubernetes/admin.conf
        - kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
    - says: Uses a configuration file
      commands:
        - ssh control-plane
        - 'printf ''apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nnetworking:\n  podSubnet: 10.244.0.0/16\n'' > kubeadm.yaml'
        - kubeadm init --config kubeadm.yaml
        - exit
        - kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
        - ssh worker-1 "$(ssh control-plane kubeadm token create --print-join-command)"
  wrong:
    - says: Installs Flannel without a Pod CIDR
      commands:
        - ssh control-plane kubeadm init
        - kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
        - ssh worker-1 "$(ssh control-plane kubeadm token create --print-join-command)"
    - says: Runs kubeadm init on both machines
      commands:
        - ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16
        - kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
        - ssh worker-1 kubeadm init --pod-network-cidr=10.244.0.0/16
    - says: Removes the taint instead of joining the worker
      commands:
        - ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16
        - kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
        - kubectl taint nodes --all node-role.kubernetes.io/control-plane-
evidence:
  dns: { source: "https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/" }
