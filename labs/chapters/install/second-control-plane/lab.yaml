schema: workbook.lab/v2
version: 2
seed: 514
answer: commands
cluster:
  nodes:
    - { name: control-plane, joins: later, cni: none, needs: [], images: all }
    - { name: control-plane-2, joins: later, cni: none, needs: [], images: all }
  addOns: [kubeadm, kubeadm-access]
  underlay: plain
  etcd: { members: 1, stacked: [{ name: control-plane-2, ip: 192.168.64.3 }] }
setUp:
  - ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16 --control-plane-endpoint=192.168.64.2:6443
  - kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
  - sleep 25
mayChange: anything
durationSeconds: 3
picture: { view: quorum, joining: control-plane-2 }

predictions:
  - { id: failure, kind: choice, options: [continue, election, stop], answer: stop }

checks:
  - { id: failure, prediction: failure }
  - id: node
    points: 2
    conditions:
      - { command: kubectl get node control-plane-2 --no-headers, matches: '^\S+ +\S+ +control-plane ' }
      - {
          message: node/api-server,
          object: pod/kube-apiserver-control-plane-2,
          namespace: kube-system,
          field: status.phase,
          equals: Running,
        }
  - id: etcd
    points: 2
    conditions:
      - command: etcdctl member list | cut -d, -f2,3
        matches: started, control-plane-2

diagnoses:
  - checks: [node]
    message: node/worker
    namespace: kube-system
    holds: >-
      cluster.nodes.exists(n, n.metadata.name == "control-plane-2"
      && !("node-role.kubernetes.io/control-plane" in n.metadata.labels))
      && !cluster.pods.exists(p, p.metadata.name == "kube-apiserver-control-plane-2")

replies:
  harms: [node/worker]
