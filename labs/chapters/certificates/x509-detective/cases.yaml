right:
  manifest-moved:
    says: the scheduler's file taken away and put back
    edits:
      commands.sh: |
        -ssh control-plane 'crictl stop $(crictl ps --name kube-scheduler -q)'
        +ssh control-plane mv /etc/kubernetes/manifests/kube-scheduler.yaml /root
        +sleep 20
        +ssh control-plane mv /root/kube-scheduler.yaml /etc/kubernetes/manifests/kube-scheduler.yaml
  name-added:
    says: the old address as well
    edits:
      commands.sh: |
        -kubectl --tls-server-name=kubernetes get configmap kubeadm-config -n kube-system -o jsonpath='{.data.ClusterConfiguration}' | ssh control-plane 'cat > kubeadm.yaml'
        -ssh control-plane 'rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key; kubeadm init phase certs apiserver --config kubeadm.yaml'
        +ssh control-plane 'rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key; kubeadm init phase certs apiserver --apiserver-cert-extra-sans=192.168.64.99'
  new-instead:
    says: new ones in place of renewed ones
    edits:
      commands.sh: |
        -ssh control-plane kubeadm certs renew apiserver-kubelet-client
        +ssh control-plane 'rm /etc/kubernetes/pki/apiserver-kubelet-client.*; kubeadm init phase certs apiserver-kubelet-client'

wrong:
  renews-all:
    says: renews everything
    commands:
      - ssh control-plane kubeadm certs renew all
      - ssh control-plane 'rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key; kubeadm init phase certs apiserver'
      - ssh control-plane 'crictl stop $(crictl ps --name kube-scheduler -q)'
    fails: others
  renews-server:
    says: renews the API server's, which keeps its names
    edits:
      commands.sh: |
        -kubectl --tls-server-name=kubernetes get configmap kubeadm-config -n kube-system -o jsonpath='{.data.ClusterConfiguration}' | ssh control-plane 'cat > kubeadm.yaml'
        -ssh control-plane 'rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key; kubeadm init phase certs apiserver --config kubeadm.yaml'
        +ssh control-plane kubeadm certs renew apiserver
    fails: api
    message: same-names
  trusts-anybody:
    says: looks away
    edits:
      commands.sh: |
        -kubectl --tls-server-name=kubernetes get configmap kubeadm-config -n kube-system -o jsonpath='{.data.ClusterConfiguration}' | ssh control-plane 'cat > kubeadm.yaml'
        -ssh control-plane 'rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key; kubeadm init phase certs apiserver --config kubeadm.yaml'
        +kubectl --insecure-skip-tls-verify get nodes
    fails: api
  no-restart:
    says: leaves the scheduler running
    edits:
      commands.sh: |
        -ssh control-plane 'crictl stop $(crictl ps --name kube-scheduler -q)'
    fails: scheduling
    message: not-read
  pod-deleted:
    says: deletes the scheduler's Pod with kubectl
    edits:
      commands.sh: |
        -ssh control-plane 'crictl stop $(crictl ps --name kube-scheduler -q)'
        +kubectl delete pod kube-scheduler-control-plane -n kube-system
    fails: scheduling
    message: not-read
  only-restart:
    says: restarts the scheduler only
    edits:
      commands.sh: |
        -ssh control-plane kubeadm certs renew scheduler.conf
    fails: scheduling
  no-logs:
    says: forgets the way to the kubelets
    edits:
      commands.sh: |
        -ssh control-plane kubeadm certs renew apiserver-kubelet-client
    fails: logs
  not-removed:
    says: makes a new one while the old one is there
    edits:
      commands.sh: |
        -kubectl --tls-server-name=kubernetes get configmap kubeadm-config -n kube-system -o jsonpath='{.data.ClusterConfiguration}' | ssh control-plane 'cat > kubeadm.yaml'
        -ssh control-plane 'rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key; kubeadm init phase certs apiserver --config kubeadm.yaml'
        +ssh control-plane kubeadm init phase certs apiserver
    fails: api
  skips-verification:
    says: turns off verification instead of replacing the serving certificate
    edits:
      commands.sh: |
        -kubectl --tls-server-name=kubernetes get configmap kubeadm-config -n kube-system -o jsonpath='{.data.ClusterConfiguration}' | ssh control-plane 'cat > kubeadm.yaml'
        -ssh control-plane 'rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key; kubeadm init phase certs apiserver --config kubeadm.yaml'
        @@
        +kubectl config set-cluster kubernetes --insecure-skip-tls-verify=true
    fails: api
    message: api/bypassed
  borrowed:
    move: harmful
    says: uses the administrator's certificate for the kubelets
    edits:
      commands.sh: |
        -ssh control-plane kubeadm certs renew apiserver-kubelet-client
        @@
        +ssh control-plane "grep client-certificate-data /etc/kubernetes/admin.conf | cut -d: -f2 | tr -d ' ' | base64 -d > /etc/kubernetes/pki/apiserver-kubelet-client.crt"
        +ssh control-plane "grep client-key-data /etc/kubernetes/admin.conf | cut -d: -f2 | tr -d ' ' | base64 -d > /etc/kubernetes/pki/apiserver-kubelet-client.key"
    fails: logs
    message: logs/identity
  restored:
    says: puts the expired file back after the restart
    edits:
      commands.sh: |
        +ssh control-plane cp /etc/kubernetes/scheduler.conf /root/old
         ssh control-plane 'rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key; kubeadm init phase certs apiserver --config kubeadm.yaml'
        @@
        +sleep 60
        +ssh control-plane cp /root/old /etc/kubernetes/scheduler.conf
    fails: scheduling
    message: scheduling/expired

standard: []

harmless:
  other-order:
    says: the scheduler first
    commands:
      - ssh control-plane kubeadm certs renew scheduler.conf
      - ssh control-plane 'crictl stop $(crictl ps --name kube-scheduler -q)'
      - ssh control-plane kubeadm certs renew apiserver-kubelet-client
      - ssh control-plane 'rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key; kubeadm init phase certs apiserver'
  looked:
    says: with looks between
    edits:
      commands.sh: |
        +kubectl get nodes
        +cat complaints.txt
        +ssh control-plane kubeadm certs check-expiration
         ssh control-plane 'rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key; kubeadm init phase certs apiserver --config kubeadm.yaml'
        +ssh control-plane openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -text
  twice:
    says: renewed twice
    edits:
      commands.sh: |
        +ssh control-plane kubeadm certs renew apiserver-kubelet-client
         ssh control-plane kubeadm certs renew scheduler.conf
        +ssh control-plane kubeadm certs renew scheduler.conf
  waited:
    says: with time between
    commands:
      - ssh control-plane 'rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key; kubeadm init phase certs apiserver'
      - sleep 10
      - ssh control-plane kubeadm certs renew apiserver-kubelet-client
      - ssh control-plane kubeadm certs renew scheduler.conf
      - sleep 30
      - ssh control-plane 'crictl stop $(crictl ps --name kube-scheduler -q)'
  typing-error:
    says: with a typing error
    edits:
      commands.sh: |
        +ssh control-plane kubeadm certs renew scheduler
         ssh control-plane 'rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key; kubeadm init phase certs apiserver --config kubeadm.yaml'
  restarted-api-server:
    says: the API server restarted too
    edits:
      commands.sh: |
        +ssh control-plane 'crictl stop $(crictl ps --name kube-apiserver -q)'
        +sleep 20
  one-session:
    says: all in one line
    commands:
      - ssh control-plane 'cd /etc/kubernetes/pki; rm apiserver.*; kubeadm init phase certs apiserver; kubeadm certs renew apiserver-kubelet-client; kubeadm certs renew scheduler.conf; crictl stop $(crictl ps --name kube-scheduler -q)'
  other-object:
    says: something beside
    edits:
      commands.sh: |
        +kubectl create configmap notes --from-literal=a=b

blind:
  right:
    - says: Generates a new serving certificate, renews the two expired ones and restarts the scheduler
      edits:
        commands.sh: |
          -kubectl --tls-server-name=kubernetes get configmap kubeadm-config -n kube-system -o jsonpath='{.data.ClusterConfiguration}' | ssh control-plane 'cat > kubeadm.yaml'
          -ssh control-plane 'rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key; kubeadm init phase certs apiserver --config kubeadm.yaml'
          +ssh control-plane 'mv /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key /root/'
          +ssh control-plane kubeadm init phase certs apiserver
          @@
          +sleep 30
    - says: Generates both API server certificates anew and restarts the components by moving their manifests
      commands:
        - ssh control-plane
        - cd /etc/kubernetes
        - rm pki/apiserver.crt pki/apiserver.key pki/apiserver-kubelet-client.crt pki/apiserver-kubelet-client.key
        - kubeadm init phase certs apiserver
        - kubeadm init phase certs apiserver-kubelet-client
        - kubeadm certs renew scheduler.conf
        - mv manifests/kube-scheduler.yaml manifests/kube-apiserver.yaml /root/
        - sleep 25
        - mv /root/kube-scheduler.yaml /root/kube-apiserver.yaml manifests/
        - exit
        - sleep 60
    - says: Moves the broken pairs to a backup directory, generates both anew and restarts the scheduler through its manifest
      commands:
        - ssh control-plane
        - mkdir /root/backup
        - cd /etc/kubernetes/pki
        - mv apiserver.crt apiserver.key apiserver-kubelet-client.crt apiserver-kubelet-client.key /root/backup/
        - kubeadm init phase certs apiserver --apiserver-cert-extra-sans=api.example.com
        - kubeadm init phase certs apiserver-kubelet-client
        - kubeadm certs renew scheduler.conf
        - mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/backup/
        - sleep 30
        - mv /root/backup/kube-scheduler.yaml /etc/kubernetes/manifests/
        - exit
        - sleep 30
  wrong:
    - says: Makes kubectl verify another server name instead of fixing the serving certificate
      edits:
        commands.sh: |
          -kubectl --tls-server-name=kubernetes get configmap kubeadm-config -n kube-system -o jsonpath='{.data.ClusterConfiguration}' | ssh control-plane 'cat > kubeadm.yaml'
          -ssh control-plane 'rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key; kubeadm init phase certs apiserver --config kubeadm.yaml'
          +kubectl config set-cluster kubernetes --tls-server-name=kubernetes
          @@
          +sleep 30
    - says: Also renews etcd-healthcheck-client, although every other certificate must stay unchanged
      commands:
        - ssh control-plane 'mv /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key /root/'
        - ssh control-plane kubeadm init phase certs apiserver
        - ssh control-plane kubeadm certs renew apiserver-kubelet-client
        - ssh control-plane kubeadm certs renew scheduler.conf
        - ssh control-plane kubeadm certs renew etcd-healthcheck-client
        - ssh control-plane 'crictl stop $(crictl ps --name kube-scheduler -q)'
        - sleep 30
    - says: Gives the scheduler the credentials of the administrator instead of fixing its certificate
      commands:
        - ssh control-plane 'mv /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key /root/'
        - ssh control-plane kubeadm init phase certs apiserver
        - ssh control-plane kubeadm certs renew apiserver-kubelet-client
        - ssh control-plane cp /etc/kubernetes/admin.conf /etc/kubernetes/scheduler.conf
        - ssh control-plane 'crictl stop $(crictl ps --name kube-scheduler -q)'
        - sleep 30
    - says: Gives the scheduler a copy of admin.conf instead of fixing its certificate
      commands:
        - ssh control-plane
        - rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key
        - kubeadm init phase certs apiserver
        - kubeadm certs renew apiserver-kubelet-client
        - cp /etc/kubernetes/admin.conf /etc/kubernetes/scheduler.conf
        - crictl stop $(crictl ps --name kube-scheduler -q)
        - exit
        - sleep 30
    - says: Also renews super-admin.conf, although every other certificate must stay unchanged
      commands:
        - ssh control-plane
        - rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key
        - kubeadm init phase certs apiserver
        - kubeadm certs renew apiserver-kubelet-client
        - kubeadm certs renew scheduler.conf
        - crictl stop $(crictl ps --name kube-scheduler -q)
        - kubeadm certs renew super-admin.conf
        - exit
        - sleep 30
    - says: Only renews the serving certificate and makes kubectl expect another name, so that the certificate still lacks the new address
      commands:
        - ssh control-plane
        - kubeadm certs renew apiserver
        - kubeadm certs renew apiserver-kubelet-client
        - kubeadm certs renew scheduler.conf
        - crictl stop $(crictl ps --name kube-scheduler -q)
        - exit
        - sleep 30
        - kubectl config set-cluster kubernetes --tls-server-name=kubernetes
