after-init:
  kind: predict-run
  options: [not-ready, ready, none]
  right: not-ready
  misconceptions: { ready: init-installs-a-network }
  section: create-the-cluster
  run:
    cluster: { kubeadm: bare, workers: 1, nodes: { control-plane: { needs: [] } } }
    commands:
      - ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16
      - sleep 60
      - kubectl get nodes --no-headers
    matches: "^control-plane +NotReady"

swap:
  kind: predict-run
  options: [off, kubelet, on]
  right: on
  misconceptions: { off: swapoff-lasts }
  section: prepare-the-machines
  run:
    cluster: { kubeadm: bare, workers: 1 }
    commands:
      - ssh worker-1 swapoff -a
      - ssh worker-1 reboot
      - sleep 5
      - ssh worker-1 swapon --show
    matches: "/swap.img"

skip:
  kind: predict-run
  options: [direct, refused, steps]
  right: refused
  misconceptions: { direct: versions-can-be-skipped }
  section: upgrade
  run:
    cluster: { kubeadm: v1.34.9, workers: 1 }
    commands:
      - ssh control-plane 'sed -i s/v1.34/v1.36/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-get install -y --allow-change-held-packages kubeadm'
      - ssh control-plane kubeadm upgrade apply v1.36.2 --yes
    matches: ">= 1\\.35\\.0"

version-column:
  kind: predict-run
  options: [old, new, unknown]
  right: old
  misconceptions: { new: kubeadm-upgrades-the-kubelet }
  section: upgrade
  run:
    cluster: { kubeadm: v1.35.6, workers: 1 }
    commands:
      - sleep 25
      - ssh control-plane 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-get install -y --allow-change-held-packages kubeadm'
      - ssh control-plane kubeadm upgrade apply v1.36.2 --yes
      - kubectl version | grep -q 'Server.*v1.36' && kubectl get node control-plane --no-headers
    matches: v1\.35\.6$

order:
  source: https://kubernetes.io/releases/version-skew-policy/
  options: [workers, together, plane]
  right: plane
  section: upgrade

two-nodes:
  source: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/
  options: [one, none, follower]
  right: none
  section: create-the-cluster

backup:
  source: https://kubernetes.io/docs/setup/best-practices/certificates/
  options: [pki, token, images]
  right: pki
  section: back-up

no-api:
  source: https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/
  options: [logs, unit, crictl]
  right: crictl
  section: repair-a-node

endpoint:
  source: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/
  options: [certs, endpoint, ttl]
  right: endpoint
  section: create-the-cluster

managed:
  source: https://kubernetes.io/docs/setup/production-environment/
  options: [data, etcd, certificates]
  right: data
  section: install#

lost-flag:
  options: [removed, manifest, restart]
  right: manifest
  section: reconfigure
  run:
    cluster: { workers: 1, kubeadm: true }
    commands:
      - sleep 15
      - ssh control-plane 'sed -i "s|- kube-apiserver$|&\n    - --audit-log-path=/var/log/kubernetes/audit.log|" /etc/kubernetes/manifests/kube-apiserver.yaml'
      - sleep 45
      - ssh control-plane kubeadm upgrade diff | grep audit-log-path
    matches: ^- +- --audit-log-path
