covers: { cka: architecture/availability }
chapter: install
variables:
  node: [control-plane-2, control-plane-b, control-plane-east]
cluster:
  nodes:
    - { name: control-plane, joins: later, cni: none, needs: [] }
    - { name: <<node>>, joins: later, cni: none, needs: [] }
  addOns: [kubeadm, kubeadm-access]
  underlay: plain
  etcd: { members: 1, stacked: [{ name: <<node>>, ip: 192.168.64.3 }] }
setUp:
  - ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16 --control-plane-endpoint=192.168.64.2:6443
durationSeconds: 3
checks:
  - id: joined
    points: 3
    conditions:
      - { command: kubectl get node <<node>> --no-headers, matches: '^\S+ +\S+ +control-plane ' }
      - { object: pod/kube-apiserver-<<node>>, namespace: kube-system, field: status.phase, equals: Running }
  - id: members
    conditions:
      - { command: cat /opt/answers/members.txt, contains: <<node>> }
      - { command: cat /opt/answers/members.txt, contains: "192.168.64.2:2380" }
      - { command: cat /opt/answers/members.txt, contains: "192.168.64.3:2380" }
solution: |
  key=$(ssh control-plane kubeadm init phase upload-certs --upload-certs | tail -1)
  join=$(ssh control-plane kubeadm token create --print-join-command)
  ssh <<node>> "$join --control-plane --certificate-key $key"
  ssh control-plane 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key member list' > /opt/answers/members.txt
right:
  as-a-table: { replace: { member list: member list -w table } }
wrong:
  as-a-worker: { replace: { " --control-plane --certificate-key $key": "" }, fails: joined }
