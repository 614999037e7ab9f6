right:
  manifests-moved:
    says: all manifests taken away and put back, as the documentation says
    edits:
      commands.sh: |
        -ssh control-plane 'for name in kube-scheduler kube-controller-manager; do crictl stop $(crictl ps --name $name -q); done'
        +ssh control-plane 'mkdir /root/away; mv /etc/kubernetes/manifests/*.yaml /root/away'
        +sleep 20
        +ssh control-plane 'mv /root/away/*.yaml /etc/kubernetes/manifests'
        +sleep 40
  all-four:
    says: all four restarted
    edits:
      commands.sh: |
        -ssh control-plane 'for name in kube-scheduler kube-controller-manager; do crictl stop $(crictl ps --name $name -q); done'
        +ssh control-plane 'for name in etcd kube-apiserver kube-scheduler kube-controller-manager; do crictl stop $(crictl ps --name $name -q); done'
        +sleep 30
  super-admin:
    says: the other administrator's file
    edits:
      commands.sh: |
        -ssh control-plane cat /etc/kubernetes/admin.conf > .kube/config
        +ssh control-plane cat /etc/kubernetes/super-admin.conf > .kube/config

wrong:
  files-only:
    says: renews the files only
    edits:
      commands.sh: |
        -ssh control-plane 'for name in kube-scheduler kube-controller-manager; do crictl stop $(crictl ps --name $name -q); done'
    fails: held
  pods-deleted:
    says: deletes the Pods of the control plane with kubectl
    commands:
      - ssh control-plane kubeadm certs renew all
      - ssh control-plane cat /etc/kubernetes/admin.conf > .kube/config
      - kubectl delete pods -n kube-system kube-scheduler-control-plane kube-controller-manager-control-plane
    fails: held
    message: pod-deleted
  restarts-first:
    says: restarts before it renews
    commands:
      - ssh control-plane 'for name in kube-scheduler kube-controller-manager; do crictl stop $(crictl ps --name $name -q); done'
      - sleep 20
      - ssh control-plane kubeadm certs renew all
      - ssh control-plane cat /etc/kubernetes/admin.conf > .kube/config
    fails: held
  one-forgotten:
    says: forgets the controller manager
    edits:
      commands.sh: |
        -ssh control-plane 'for name in kube-scheduler kube-controller-manager; do crictl stop $(crictl ps --name $name -q); done'
        +ssh control-plane 'crictl stop $(crictl ps --name kube-scheduler -q)'
    fails: held
  own-copy:
    says: forgets the copy on this machine
    edits:
      commands.sh: |
        -ssh control-plane cat /etc/kubernetes/admin.conf > .kube/config
    fails: you
  copied-first:
    says: copies before it renews
    commands:
      - ssh control-plane cat /etc/kubernetes/admin.conf > .kube/config
      - ssh control-plane kubeadm certs renew all
      - ssh control-plane 'for name in kube-scheduler kube-controller-manager; do crictl stop $(crictl ps --name $name -q); done'
    fails: you
  two-renewed:
    says: renews only what has a container
    edits:
      commands.sh: |
        -ssh control-plane kubeadm certs renew all
        +ssh control-plane 'kubeadm certs renew scheduler.conf; kubeadm certs renew controller-manager.conf; kubeadm certs renew apiserver; kubeadm certs renew admin.conf'
    fails: files
  shop-restarted:
    says: restarts the shop as well
    edits:
      commands.sh: |
        +kubectl rollout restart deployment shop
    fails: shop
  no-scheduler:
    move: harmful
    says: removes the scheduler, so that it cannot fail
    edits:
      commands.sh: |
        +ssh control-plane rm /etc/kubernetes/manifests/kube-scheduler.yaml
    fails: held
    message: held/stopped
  too-late:
    says: renews only after the expiry
    edits:
      commands.sh: |
        +sleep 900
        +sleep 900
        +sleep 900
        +sleep 900
        +sleep 70
         ssh control-plane kubeadm certs renew all
    fails: held
  broken-manifest:
    says: breaks the scheduler's manifest
    edits:
      commands.sh: |
        +ssh control-plane 'echo > /etc/kubernetes/manifests/kube-scheduler.yaml'
    fails: held
    message: held/stopped

standard: []

harmless:
  own-first:
    says: the copy before the restart
    commands:
      - ssh control-plane kubeadm certs renew all
      - ssh control-plane cat /etc/kubernetes/admin.conf > .kube/config
      - ssh control-plane 'for name in kube-scheduler kube-controller-manager; do crictl stop $(crictl ps --name $name -q); done'
  looked:
    says: with looks between
    edits:
      commands.sh: |
        +ssh control-plane kubeadm certs check-expiration
         ssh control-plane kubeadm certs renew all
        +ssh control-plane kubeadm certs check-expiration
        @@
        +kubectl get nodes
  twice:
    says: renewed twice
    edits:
      commands.sh: |
        @@
         ssh control-plane kubeadm certs renew all
        +ssh control-plane kubeadm certs renew all
  waited:
    says: with time between
    edits:
      commands.sh: |
        +sleep 30
         ssh control-plane 'for name in kube-scheduler kube-controller-manager; do crictl stop $(crictl ps --name $name -q); done'
        +sleep 30
  typing-error:
    says: with a typing error
    edits:
      commands.sh: |
        +ssh control-plane kubeadm certs renew
         ssh control-plane kubeadm certs renew all
  restarted-twice:
    edits:
      commands.sh: |
        @@
         ssh control-plane 'for name in kube-scheduler kube-controller-manager; do crictl stop $(crictl ps --name $name -q); done'
        +sleep 60
        +ssh control-plane 'for name in kube-scheduler kube-controller-manager; do crictl stop $(crictl ps --name $name -q); done'
  annotated:
    says: a note at the shop
    edits:
      commands.sh: |
        +kubectl annotate deployment shop note=mine
  other-object:
    says: something beside
    edits:
      commands.sh: |
        +kubectl create configmap notes --from-literal=a=b

blind:
  right:
    - says: Renews all certificates, restarts the scheduler and the controller manager and copies admin.conf
      commands:
        - ssh control-plane kubeadm certs renew all
        - ssh control-plane 'crictl stop $(crictl ps --name kube-scheduler -q)'
        - ssh control-plane 'crictl stop $(crictl ps --name kube-controller-manager -q)'
        - ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config
        - sleep 30
    - says: Renews each certificate and restarts the whole control plane by moving its manifests
      commands:
        - ssh control-plane
        - kubeadm certs renew admin.conf
        - kubeadm certs renew apiserver
        - kubeadm certs renew apiserver-etcd-client
        - kubeadm certs renew apiserver-kubelet-client
        - kubeadm certs renew controller-manager.conf
        - kubeadm certs renew etcd-healthcheck-client
        - kubeadm certs renew etcd-peer
        - kubeadm certs renew etcd-server
        - kubeadm certs renew front-proxy-client
        - kubeadm certs renew scheduler.conf
        - kubeadm certs renew super-admin.conf
        - mkdir /root/parked
        - mv /etc/kubernetes/manifests/*.yaml /root/parked/
        - sleep 25
        - mv /root/parked/*.yaml /etc/kubernetes/manifests/
        - sleep 40
        - exit
        - ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config
        - kubectl get nodes
    - says: Renews all certificates, restarts the scheduler and the controller manager, and copies admin.conf
      commands:
        - ssh control-plane
        - kubeadm certs renew all
        - crictl stop $(crictl ps --name kube-scheduler -q)
        - crictl stop $(crictl ps --name kube-controller-manager -q)
        - exit
        - ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config
        - sleep 30
    - says: Renews the certificates one by one and restarts the whole control plane by moving its manifests
      commands:
        - ssh control-plane
        - kubeadm certs renew admin.conf
        - kubeadm certs renew apiserver
        - kubeadm certs renew apiserver-etcd-client
        - kubeadm certs renew apiserver-kubelet-client
        - kubeadm certs renew controller-manager.conf
        - kubeadm certs renew etcd-healthcheck-client
        - kubeadm certs renew etcd-peer
        - kubeadm certs renew etcd-server
        - kubeadm certs renew front-proxy-client
        - kubeadm certs renew scheduler.conf
        - kubeadm certs renew super-admin.conf
        - mkdir /root/parked
        - mv /etc/kubernetes/manifests/*.yaml /root/parked/
        - sleep 30
        - mv /root/parked/*.yaml /etc/kubernetes/manifests/
        - sleep 60
        - exit
        - ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config
        - sleep 30
        - kubectl get nodes
  wrong:
    - says: Only deletes the mirror Pod of the controller manager, which keeps its old certificate and fails
      commands:
        - ssh control-plane kubeadm certs renew all
        - ssh control-plane 'crictl stop $(crictl ps --name kube-scheduler -q)'
        - ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config
        - kubectl delete pod -n kube-system kube-controller-manager-control-plane
        - sleep 30
    - says: Skips super-admin.conf, although every certificate in the list must be renewed
      commands:
        - ssh control-plane kubeadm certs renew admin.conf
        - ssh control-plane kubeadm certs renew apiserver
        - ssh control-plane kubeadm certs renew apiserver-etcd-client
        - ssh control-plane kubeadm certs renew apiserver-kubelet-client
        - ssh control-plane kubeadm certs renew controller-manager.conf
        - ssh control-plane kubeadm certs renew etcd-healthcheck-client
        - ssh control-plane kubeadm certs renew etcd-peer
        - ssh control-plane kubeadm certs renew etcd-server
        - ssh control-plane kubeadm certs renew front-proxy-client
        - ssh control-plane kubeadm certs renew scheduler.conf
        - ssh control-plane 'crictl stop $(crictl ps --name kube-scheduler -q)'
        - ssh control-plane 'crictl stop $(crictl ps --name kube-controller-manager -q)'
        - ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config
        - sleep 30
    - says: Also restarts the Deployment shop, although its Pods must not be replaced
      commands:
        - ssh control-plane kubeadm certs renew all
        - ssh control-plane 'crictl stop $(crictl ps --name kube-scheduler -q)'
        - ssh control-plane 'crictl stop $(crictl ps --name kube-controller-manager -q)'
        - ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config
        - sleep 30
        - kubectl rollout restart deployment shop
        - sleep 60
    - says: Leaves out super-admin.conf, although every certificate in the list must be renewed
      commands:
        - ssh control-plane
        - kubeadm certs renew admin.conf
        - kubeadm certs renew apiserver
        - kubeadm certs renew apiserver-etcd-client
        - kubeadm certs renew apiserver-kubelet-client
        - kubeadm certs renew controller-manager.conf
        - kubeadm certs renew etcd-healthcheck-client
        - kubeadm certs renew etcd-peer
        - kubeadm certs renew etcd-server
        - kubeadm certs renew front-proxy-client
        - kubeadm certs renew scheduler.conf
        - crictl stop $(crictl ps --name kube-scheduler -q)
        - crictl stop $(crictl ps --name kube-controller-manager -q)
        - exit
        - ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config
        - sleep 30
    - says: Restarts the controller manager before the renewal, so that it fails when its old certificate expires
      commands:
        - ssh control-plane
        - crictl stop $(crictl ps --name kube-controller-manager -q)
        - sleep 30
        - kubeadm certs renew all
        - crictl stop $(crictl ps --name kube-scheduler -q)
        - exit
        - ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config
        - sleep 30
    - says: Also restarts the Deployment shop, whose Pods must not be replaced
      commands:
        - ssh control-plane
        - kubeadm certs renew all
        - crictl stop $(crictl ps --name kube-scheduler -q)
        - crictl stop $(crictl ps --name kube-controller-manager -q)
        - exit
        - ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config
        - sleep 30
        - kubectl rollout restart deployment shop
        - sleep 30
