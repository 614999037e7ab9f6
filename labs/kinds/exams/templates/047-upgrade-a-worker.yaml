version: 2
covers: { cka: architecture/lifecycle, cks: hardening/upgrades }
chapter: install
variables:
  old: [v1.35.2, v1.35.4, v1.35.6]
  new: [1.36.0, 1.36.1]
cluster: { kubeadm: v<<new>>, nodes: { worker-1: { version: <<old>> } } }
setUp: [sleep 12, kubectl drain worker-1 --ignore-daemonsets]
durationSeconds: 10
checks:
  - id: kubeadm
    points: 2
    conditions:
      - { command: ssh worker-1 kubeadm version -o short, matches: ^v<<new>>$ }
      - holds: events.exists(e, e.reason == "KubeletConfigUpgraded" && e.facts.node == "worker-1" && e.facts.version == "v<<new>>")
        message: configuration
        phrase: not-upgraded
  - id: kubelet
    points: 2
    conditions:
      - { command: kubectl get node worker-1 --no-headers, matches: '^\S+ +Ready.* v<<new>>$' }
  - id: finished
    conditions:
      - { command: kubectl get node worker-1 --no-headers, matches: '^\S+ +Ready ' }
      - { command: ssh worker-1 apt-mark showhold, matches: "kubeadm[^]*kubelet" }
solution: |
  kubectl get nodes
  ssh worker-1
  sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list
  apt-get update
  apt-mark unhold kubeadm kubelet
  apt-get install -y kubeadm='<<new>>-*'
  kubeadm upgrade node
  apt-get install -y kubelet='<<new>>-*'
  apt-mark hold kubeadm kubelet
  systemctl daemon-reload && systemctl restart kubelet
  exit
  kubectl uncordon worker-1
right:
  held-throughout:
    replace: { apt-mark unhold kubeadm kubelet: "", install -y: install -y --allow-change-held-packages }
  backups-removed: { append: ssh worker-1 rm -rf /etc/kubernetes/tmp }
wrong:
  newest-release: { replace: { "='<<new>>-*'": "" }, fails: kubelet }
  only-the-packages: { replace: { kubeadm upgrade node: "" }, fails: kubeadm, message: configuration }
  old-kubeadm:
    replace: { kubeadm upgrade node: "", apt-get update: kubeadm upgrade node; apt-get update }
    fails: kubeadm
    message: configuration
