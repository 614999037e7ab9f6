standard: [answers]
right:
  holds-the-packages-again:
    edits:
      commands.sh: |
        +ssh worker-1 apt-mark hold kubeadm kubelet
  removes-the-backups:
    edits:
      commands.sh: |
        +ssh worker-1 rm -rf /etc/kubernetes/tmp
  upgrades-kubectl-too:
    edits:
      commands.sh: |
        +ssh control-plane apt-get install -y --allow-change-held-packages kubectl
  plans-first:
    edits:
      commands.sh: |
        +ssh control-plane kubeadm upgrade plan
         ssh control-plane 'kubeadm upgrade apply v1.36.2 --yes'
wrong:
  expects-one-new-node: { answers: { column: first }, fails: column, message: column/first }
  only-the-packages:
    edits:
      commands.sh: |
        -ssh control-plane 'kubeadm upgrade apply v1.36.2 --yes'
    fails: control-plane
    message: control-plane/skew
    move: harmful
  old-kubeadm:
    commands: [ssh control-plane kubeadm upgrade apply v1.36.2 --yes]
    fails: control-plane
  stays-cordoned:
    edits:
      commands.sh: |
        -kubectl uncordon worker-1
    fails: kubelets
  skips-upgrade-node:
    edits:
      commands.sh: |
        -ssh worker-1 'kubeadm upgrade node; apt-get install -y --allow-change-held-packages kubelet; systemctl restart kubelet'
        +ssh worker-1 'apt-get install -y --allow-change-held-packages kubelet; systemctl restart kubelet'
    fails: kubelets
    message: kubelets/configuration
  no-drain:
    move: harmful
    edits:
      commands.sh: |
        -kubectl drain worker-1 --ignore-daemonsets
    fails: drained
    message: drained/skipped
  drains-too-late:
    edits:
      commands.sh: |
        -kubectl drain worker-1 --ignore-daemonsets
        @@
        +kubectl drain worker-1 --ignore-daemonsets
         kubectl uncordon worker-1
    fails: drained
  only-cordons-the-worker:
    edits:
      commands.sh: |
        -kubectl drain worker-1 --ignore-daemonsets
        +kubectl cordon worker-1
    fails: drained
  only-cordons-the-control-plane:
    edits:
      commands.sh: |
        -kubectl drain control-plane --ignore-daemonsets
        +kubectl cordon control-plane
    fails: drained
survivors:
  "twice:*": Installing the same package or applying the same version again changes nothing.
  "swap:5,6": Draining both nodes at once only delays the evicted Pods.
  "swap:2,3": The control plane node may already be drained while kubeadm upgrades it.
blind:
  right:
    - says: Drains first, and installs all packages at once
      commands:
        - kubectl drain control-plane --ignore-daemonsets
        - ssh control-plane 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y --allow-change-held-packages kubeadm=1.36.2-1.1 kubelet=1.36.2-1.1 kubectl=1.36.2-1.1'
        - ssh control-plane 'kubeadm upgrade apply v1.36.2 -y && systemctl restart kubelet'
        - kubectl uncordon control-plane
        - kubectl drain worker-1 --ignore-daemonsets
        - ssh worker-1 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y --allow-change-held-packages kubeadm=1.36.2-1.1 kubelet=1.36.2-1.1 kubectl=1.36.2-1.1 && kubeadm upgrade node && systemctl restart kubelet'
        - kubectl uncordon worker-1
    - says: Replaces the worker's kubelet before that of the control plane
      commands:
        - ssh control-plane 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y --allow-change-held-packages kubeadm=1.36.2-1.1'
        - ssh control-plane 'kubeadm upgrade apply v1.36.2 -y'
        - ssh worker-1 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y --allow-change-held-packages kubeadm=1.36.2-1.1 && kubeadm upgrade node'
        - kubectl drain worker-1 --ignore-daemonsets
        - ssh worker-1 'apt-get install -y --allow-change-held-packages kubelet=1.36.2-1.1 kubectl=1.36.2-1.1 && systemctl restart kubelet'
        - kubectl uncordon worker-1
        - kubectl drain control-plane --ignore-daemonsets
        - ssh control-plane 'apt-get install -y --allow-change-held-packages kubelet=1.36.2-1.1 kubectl=1.36.2-1.1 && systemctl restart kubelet'
        - kubectl uncordon control-plane
  wrong:
    - says: Cordons instead of draining
      commands:
        - ssh control-plane 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y --allow-change-held-packages kubeadm=1.36.2-1.1'
        - ssh control-plane 'kubeadm upgrade apply v1.36.2 -y'
        - kubectl cordon control-plane
        - ssh control-plane 'apt-get install -y --allow-change-held-packages kubelet=1.36.2-1.1 kubectl=1.36.2-1.1 && systemctl restart kubelet'
        - kubectl uncordon control-plane
        - ssh worker-1 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y --allow-change-held-packages kubeadm=1.36.2-1.1 && kubeadm upgrade node'
        - kubectl cordon worker-1
        - ssh worker-1 'apt-get install -y --allow-change-held-packages kubelet=1.36.2-1.1 kubectl=1.36.2-1.1 && systemctl restart kubelet'
        - kubectl uncordon worker-1
    - says: Upgrades the worker before the control plane
      commands:
        - ssh worker-1 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y --allow-change-held-packages kubeadm=1.36.2-1.1'
        - kubectl drain worker-1 --ignore-daemonsets
        - ssh worker-1 'apt-get install -y --allow-change-held-packages kubelet=1.36.2-1.1 kubectl=1.36.2-1.1 && systemctl restart kubelet'
        - kubectl uncordon worker-1
        - ssh control-plane 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y --allow-change-held-packages kubeadm=1.36.2-1.1'
        - ssh control-plane 'kubeadm upgrade apply v1.36.2 -y'
        - kubectl drain control-plane --ignore-daemonsets
        - ssh control-plane 'apt-get install -y --allow-change-held-packages kubelet=1.36.2-1.1 kubectl=1.36.2-1.1 && systemctl restart kubelet'
        - kubectl uncordon control-plane
        - ssh worker-1 'kubeadm upgrade node'
    - says: Drains only the worker
      commands:
        - ssh control-plane 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y --allow-change-held-packages kubeadm=1.36.2-1.1'
        - ssh control-plane 'kubeadm upgrade apply v1.36.2 -y'
        - ssh control-plane 'apt-get install -y --allow-change-held-packages kubelet=1.36.2-1.1 kubectl=1.36.2-1.1 && systemctl restart kubelet'
        - ssh worker-1 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y --allow-change-held-packages kubeadm=1.36.2-1.1 && kubeadm upgrade node'
        - kubectl drain worker-1 --ignore-daemonsets
        - ssh worker-1 'apt-get install -y --allow-change-held-packages kubelet=1.36.2-1.1 kubectl=1.36.2-1.1 && systemctl restart kubelet'
        - kubectl uncordon worker-1
evidence:
  column: { source: "https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/cmd/upgrade/apply.go" }
