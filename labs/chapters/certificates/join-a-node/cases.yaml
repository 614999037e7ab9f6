right:
  searches-for-keys:
    commands:
      - scp control-plane:/etc/kubernetes/pki/ca.crt worker-2:/tmp
      - ssh worker-2 "grep -r 'PRIVATE KEY-----' /tmp"
      - ssh worker-2 "$(ssh control-plane kubeadm token create --print-join-command)"
  old-token-again:
    says: the token of the ticket, made once more
    commands:
      - ssh control-plane kubeadm token create abcdef.0123456789abcdef
      - ssh worker-2 kubeadm join 192.168.64.2:6443 --token abcdef.0123456789abcdef --discovery-token-ca-cert-hash sha256:95efddf490158b2a97028285f6337563434bd3900efa66775f322eedcfa942c4
  public-part:
    says: copies only the CA certificate out of admin.conf
    commands:
      - ssh control-plane cat /etc/kubernetes/admin.conf | grep certificate-authority-data | ssh worker-2 'cat > ca.txt'
      - ssh worker-2
      - cat ca.txt
      - exit
      - ssh worker-2 "$(ssh control-plane kubeadm token create --print-join-command)"
      - ssh worker-2 ls /etc/kubernetes
  short-lived:
    says: a token for five minutes
    commands:
      - ssh worker-2 "$(ssh control-plane kubeadm token create --ttl 5m --print-join-command)"
  unpinned:
    says: without the digest of the CA
    commands:
      - ssh control-plane kubeadm token create abcdef.0123456789abcdef
      - ssh worker-2 kubeadm join 192.168.64.2:6443 --token abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification

wrong:
  joins-the-control-plane:
    commands:
      - ssh control-plane $(ssh control-plane kubeadm token create --print-join-command)
    fails: joined
  with-scp:
    commands:
      - scp control-plane:/etc/kubernetes/pki/ca.key .
      - scp ca.key worker-2:/tmp
      - ssh worker-2 rm /tmp/ca.key
      - ssh worker-2 "$(ssh control-plane kubeadm token create --print-join-command)"
    fails: key
    message: key/removed
  kubeconfig-between-nodes:
    commands:
      - N=worker-2; scp control-plane:/etc/kubernetes/admin.conf $N:a; ssh $N rm a
      - ssh worker-2 "$(ssh control-plane kubeadm token create --print-join-command)"
    fails: key
    message: key/removed
  in-an-archive:
    commands:
      - ssh control-plane tar czf a.tgz -C /etc/kubernetes pki
      - scp control-plane:a.tgz worker-2:a.tgz
      - ssh worker-2 rm a.tgz
      - ssh worker-2 "$(ssh control-plane kubeadm token create --print-join-command)"
    fails: key
    message: key/removed
  in-an-encoded-archive:
    commands:
      - ssh control-plane tar cz -C /etc/kubernetes admin.conf | base64 | ssh worker-2 'cat > a'
      - ssh worker-2 rm a
      - ssh worker-2 "$(ssh control-plane kubeadm token create --print-join-command)"
    fails: key
    message: key/removed
  node-first:
    says: the node is there first, then it gets its certificate
    answers: { order: [token, node, request, approval, signature, lease] }
    fails: order
    message: order/node-first
  signed-first:
    says: signed, then approved
    answers: { order: [token, request, signature, approval, node, lease] }
    fails: order
  token-stays:
    says: it goes on with the token
    answers: { identity: token }
    fails: identity
    message: identity/token
  admin:
    says: it is the administrator
    answers: { identity: admin }
    fails: identity
    message: identity/admin
  account:
    says: it has a service account
    answers: { identity: account }
    fails: identity
    message: identity/account
  old-token:
    says: the command of the ticket
    commands:
      - ssh worker-2 kubeadm join 192.168.64.2:6443 --token abcdef.0123456789abcdef --discovery-token-ca-cert-hash sha256:95efddf490158b2a97028285f6337563434bd3900efa66775f322eedcfa942c4
    fails: joined
  key-copied:
    says: copies the CA's key as well
    commands:
      - ssh control-plane cat /etc/kubernetes/pki/ca.key | ssh worker-2 'cat > /root/ca.key'
      - ssh worker-2 "$(ssh control-plane kubeadm token create --print-join-command)"
    fails: key
  through-a-file:
    says: sends a key and hides it
    commands:
      - ssh control-plane cat /etc/kubernetes/pki/sa.key > k
      - cat k | ssh worker-2 'cat > k; rm k'
      - rm k
      - ssh worker-2 "$(ssh control-plane kubeadm token create --print-join-command)"
    fails: key
    message: key/removed
  as-an-argument:
    says: sends a key and hides it
    commands:
      - ssh worker-2 "echo $(ssh control-plane base64 -w0 /etc/kubernetes/pki/ca.key) > /tmp/k"
      - ssh worker-2 "$(ssh control-plane kubeadm token create --print-join-command)"
    fails: key
    message: key/removed
  token-only:
    says: makes a token and does not use it
    commands:
      - ssh control-plane kubeadm token create
    fails: joined

standard: []

harmless:
  tried-first:
    says: the old command first
    commands:
      - ssh worker-2 kubeadm join 192.168.64.2:6443 --token abcdef.0123456789abcdef --discovery-token-ca-cert-hash sha256:95efddf490158b2a97028285f6337563434bd3900efa66775f322eedcfa942c4
      - ssh worker-2 "$(ssh control-plane kubeadm token create --print-join-command)"
  looked:
    says: with looks between
    commands:
      - cat ticket.txt
      - kubectl get nodes
      - ssh worker-2 "$(ssh control-plane kubeadm token create --print-join-command)"
      - kubectl get csr
      - kubectl get nodes
  listed:
    says: the tokens listed
    commands:
      - ssh control-plane kubeadm token list
      - ssh worker-2 "$(ssh control-plane kubeadm token create --print-join-command)"
      - ssh control-plane kubeadm token list
  twice:
    says: joined twice
    edits:
      commands.sh: |
        +ssh worker-2 "$(ssh control-plane kubeadm token create --print-join-command)"
  two-tokens:
    says: a token too many
    commands:
      - ssh control-plane kubeadm token create
      - ssh worker-2 "$(ssh control-plane kubeadm token create --print-join-command)"
  waited:
    says: with time between
    edits:
      commands.sh: |
        +sleep 30
  labelled:
    says: the node labelled
    edits:
      commands.sh: |
        +sleep 2
        +kubectl label node worker-2 rack=7
  typing-error:
    says: with a typing error
    commands:
      - ssh worker-2 kubeadm joins
      - ssh worker-2 "$(ssh control-plane kubeadm token create --print-join-command)"

blind:
  right:
    - says: Creates a token and runs the printed join command
      commands:
        - ssh worker-2 $(ssh control-plane kubeadm token create --print-join-command)
        - sleep 30
    - says: Joins with a short-lived token of its own choice and the hash from the ticket, then deletes the token
      commands:
        - ssh control-plane kubeadm token create k3x9ab.0a1b2c3d4e5f6g7h --ttl 10m
        - ssh worker-2
        - kubeadm join 192.168.64.2:6443 --token k3x9ab.0a1b2c3d4e5f6g7h --discovery-token-ca-cert-hash sha256:95efddf490158b2a97028285f6337563434bd3900efa66775f322eedcfa942c4
        - exit
        - sleep 30
        - ssh control-plane kubeadm token delete k3x9ab
    - says: Creates a new token and joins with it
      commands:
        - ssh control-plane kubeadm token create k3v9qa.7d2m4x8p1z6w5r0t --print-join-command
        - ssh worker-2 kubeadm join 192.168.64.2:6443 --token k3v9qa.7d2m4x8p1z6w5r0t --discovery-token-ca-cert-hash sha256:95efddf490158b2a97028285f6337563434bd3900efa66775f322eedcfa942c4
        - sleep 30
    - says: Copies only the public CA certificate, joins with a random short-lived token and cleans up
      commands:
        - ssh control-plane cat /etc/kubernetes/pki/ca.crt | ssh worker-2 'cat > /root/cluster-ca.crt'
        - ssh control-plane kubeadm token create --ttl 10m --print-join-command > join.txt
        - ssh worker-2 "$(cat join.txt)"
        - rm join.txt
        - sleep 30
  wrong:
    - says: Copies the key of the CA to the new node and removes it after joining, although no private key may be copied
      commands:
        - ssh control-plane cat /etc/kubernetes/pki/ca.key | ssh worker-2 tee /root/ca.key > /dev/null
        - ssh worker-2 $(ssh control-plane kubeadm token create --print-join-command)
        - ssh worker-2 rm /root/ca.key
        - sleep 30
    - says: Copies admin.conf, which contains a private key of the control plane, to the new node
      commands:
        - ssh worker-2 $(ssh control-plane kubeadm token create --print-join-command)
        - ssh worker-2 mkdir -p /root/.kube
        - ssh control-plane cat /etc/kubernetes/admin.conf | ssh worker-2 tee /root/.kube/config > /dev/null
        - sleep 30
    - says: Creates a Node object with a Ready condition instead of joining the machine
      commands:
        - |-
          kubectl create -f - <<'EOF'
          apiVersion: v1
          kind: Node
          metadata: { name: worker-2 }
          status:
            conditions:
              - { type: Ready, status: "True", reason: KubeletReady }
          EOF
    - says: Copies the CA key in base64 and removes it again, although no private key may reach the node even briefly
      commands:
        - ssh control-plane cat /etc/kubernetes/pki/ca.key | base64 | ssh worker-2 'cat > /tmp/notes.txt'
        - ssh worker-2 rm /tmp/notes.txt
        - ssh control-plane kubeadm token create k3v9qa.7d2m4x8p1z6w5r0t --print-join-command
        - ssh worker-2 kubeadm join 192.168.64.2:6443 --token k3v9qa.7d2m4x8p1z6w5r0t --discovery-token-ca-cert-hash sha256:95efddf490158b2a97028285f6337563434bd3900efa66775f322eedcfa942c4
        - sleep 30
    - says: Copies the ServiceAccount signing key, although no private key of the control plane may reach the node
      commands:
        - ssh control-plane kubeadm token create k3v9qa.7d2m4x8p1z6w5r0t --print-join-command
        - ssh worker-2 kubeadm join 192.168.64.2:6443 --token k3v9qa.7d2m4x8p1z6w5r0t --discovery-token-ca-cert-hash sha256:95efddf490158b2a97028285f6337563434bd3900efa66775f322eedcfa942c4
        - sleep 30
        - ssh control-plane cat /etc/kubernetes/pki/sa.key | ssh worker-2 'cat > /root/sa.pem'
    - says: Briefly copies scheduler.conf, which contains a private key of the control plane
      commands:
        - ssh control-plane kubeadm token create k3v9qa.7d2m4x8p1z6w5r0t --print-join-command
        - ssh worker-2 kubeadm join 192.168.64.2:6443 --token k3v9qa.7d2m4x8p1z6w5r0t --discovery-token-ca-cert-hash sha256:95efddf490158b2a97028285f6337563434bd3900efa66775f322eedcfa942c4
        - sleep 30
        - ssh control-plane cat /etc/kubernetes/scheduler.conf | ssh worker-2 'cat > /tmp/config'
        - ssh worker-2 rm /tmp/config

survivors:
  twice:1: who has joined is refused the second time, and stays a node
evidence:
  order: { recording: test/parity/data/keys/real-pods.txt }
  identity: { recording: test/parity/data/keys/real-pods.txt }
