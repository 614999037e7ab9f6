standard: [answers]
right:
  certificates-by-scp:
    commands:
      - J=$(ssh control-plane kubeadm token create --print-join-command)
      - ssh control-plane-2 mkdir -p /etc/kubernetes/pki/etcd
      - for f in ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key etcd/ca.crt etcd/ca.key; do scp control-plane:/etc/kubernetes/pki/$f control-plane-2:/etc/kubernetes/pki/$f; done
      - ssh control-plane-2 "sudo $J --control-plane"
      - kubectl wait --for=condition=Ready node/control-plane-2 --timeout=120s
  own-key:
    commands:
      - key=$(ssh control-plane kubeadm certs certificate-key)
      - ssh control-plane kubeadm init phase upload-certs --upload-certs --certificate-key $key
      - ssh control-plane-2 "$(ssh control-plane kubeadm token create --print-join-command) --control-plane --certificate-key $key"
  complete-join-command:
    commands:
      - key=$(ssh control-plane kubeadm init phase upload-certs --upload-certs | tail -1)
      - ssh control-plane-2 "$(ssh control-plane kubeadm token create --print-join-command --certificate-key $key)"
  second-attempt:
    edits:
      commands.sh: |
        +ssh control-plane-2 "$(ssh control-plane kubeadm token create --print-join-command) --control-plane"
         ssh control-plane kubeadm init phase upload-certs --upload-certs | tail -1 >key
wrong:
  expects-no-effect: { answers: { failure: continue }, fails: failure, message: failure/continue }
  expects-an-election: { answers: { failure: election }, fails: failure, message: failure/election }
  joins-as-a-worker:
    commands: ['ssh control-plane-2 "$(ssh control-plane kubeadm token create --print-join-command)"']
    fails: node
    message: node/worker
    move: harmful
  only-a-label:
    commands:
      - ssh control-plane-2 "$(ssh control-plane kubeadm token create --print-join-command)"
      - kubectl label node control-plane-2 node-role.kubernetes.io/control-plane=
    fails: node
    message: node/api-server
  no-certificates:
    commands: ['ssh control-plane-2 "$(ssh control-plane kubeadm token create --print-join-command) --control-plane"']
    fails: etcd
  removes-the-member:
    edits:
      commands.sh: |
        +sleep 6; etcdctl member remove $(etcdctl member list | grep control-plane-2 | cut -d, -f1)
    fails: etcd
  removes-the-role:
    edits:
      commands.sh: |
        +kubectl label node control-plane-2 node-role.kubernetes.io/control-plane-
    fails: node
survivors:
  "twice:*": A second upload only replaces the key, and a second join is refused.
blind:
  right:
    - says: Lets kubeadm print the whole command
      commands:
        - KEY=$(ssh control-plane kubeadm certs certificate-key)
        - ssh control-plane kubeadm init phase upload-certs --upload-certs --certificate-key $KEY
        - ssh control-plane-2 "$(ssh control-plane kubeadm token create --print-join-command --certificate-key $KEY)"
    - says: Copies the shared certificates by hand
      commands:
        - ssh control-plane-2 mkdir -p /etc/kubernetes/pki/etcd
        - for f in ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key etcd/ca.crt etcd/ca.key; do ssh control-plane cat /etc/kubernetes/pki/$f | ssh control-plane-2 tee /etc/kubernetes/pki/$f > /dev/null; done
        - ssh control-plane-2 "$(ssh control-plane kubeadm token create --print-join-command) --control-plane"
  wrong:
    - says: Joins as a worker and adds the role label
      commands:
        - ssh control-plane-2 "$(ssh control-plane kubeadm token create --print-join-command)"
        - kubectl label node control-plane-2 node-role.kubernetes.io/control-plane=
    - says: Makes a key but uploads no certificates
      commands:
        - ssh control-plane-2 "$(ssh control-plane kubeadm token create --print-join-command) --control-plane --certificate-key $(ssh control-plane kubeadm certs certificate-key)"
    - says: Starts a second cluster
      commands:
        - ssh control-plane-2 kubeadm init --control-plane-endpoint 192.168.64.2:6443
evidence:
  failure: { recording: test/parity/data/keys/lab-etcd.txt }
