right:
  restores-first-and-waits:
    commands:
      - ssh control-plane etcdutl snapshot restore /backups/tuesday.db --data-dir /var/lib/etcd-restored --bump-revision 1000000000 --mark-compacted
      - ssh control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /root
      - sleep 10
      - 'ssh control-plane "sed -i ''s,path: /var/lib/etcd$,path: /var/lib/etcd-restored,'' /etc/kubernetes/manifests/etcd.yaml"'
      - sleep 20
      - ssh control-plane mv /root/kube-apiserver.yaml /etc/kubernetes/manifests
  swaps-the-directory:
    commands:
      - ssh control-plane 'mv /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/etcd.yaml /root; mv /var/lib/etcd /var/lib/etcd-old'
      - sleep 15
      - ssh control-plane etcdutl snapshot restore /backups/tuesday.db --data-dir /var/lib/etcd --bump-revision 1000000000 --mark-compacted
      - ssh control-plane mv /root/etcd.yaml /root/kube-apiserver.yaml /etc/kubernetes/manifests
  changes-every-path:
    commands:
      - ssh control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /root
      - ssh control-plane etcdutl snapshot restore /backups/tuesday.db --data-dir /var/lib/etcd-restored --bump-revision 1000000000 --mark-compacted
      - ssh control-plane sed -i s,/var/lib/etcd,/var/lib/etcd-restored, /etc/kubernetes/manifests/etcd.yaml
      - ssh control-plane mv /root/kube-apiserver.yaml /etc/kubernetes/manifests

wrong:
  after-the-deletion:
    commands:
      - ssh control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /root
      - ssh control-plane etcdutl snapshot restore /backups/wednesday.db --data-dir /var/lib/etcd-restored --bump-revision 1000000000 --mark-compacted
      - 'ssh control-plane "sed -i ''s,path: /var/lib/etcd$,path: /var/lib/etcd-restored,'' /etc/kubernetes/manifests/etcd.yaml"'
      - ssh control-plane mv /root/kube-apiserver.yaml /etc/kubernetes/manifests
    fails: restored
    message: restored/wrong-snapshot
    move: harmful
  too-old:
    commands:
      - ssh control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /root
      - ssh control-plane etcdutl snapshot restore /backups/monday.db --data-dir /var/lib/etcd-restored --bump-revision 1000000000 --mark-compacted
      - 'ssh control-plane "sed -i ''s,path: /var/lib/etcd$,path: /var/lib/etcd-restored,'' /etc/kubernetes/manifests/etcd.yaml"'
      - ssh control-plane mv /root/kube-apiserver.yaml /etc/kubernetes/manifests
    fails: restored
    message: restored/newest
  no-bump:
    commands:
      - ssh control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /root
      - ssh control-plane etcdutl snapshot restore /backups/tuesday.db --data-dir /var/lib/etcd-restored
      - 'ssh control-plane "sed -i ''s,path: /var/lib/etcd$,path: /var/lib/etcd-restored,'' /etc/kubernetes/manifests/etcd.yaml"'
      - ssh control-plane mv /root/kube-apiserver.yaml /etc/kubernetes/manifests
    fails: revision
  directory-unused:
    commands:
      - ssh control-plane etcdutl snapshot restore /backups/tuesday.db --data-dir /var/lib/etcd-restored --bump-revision 1000000000 --mark-compacted
    fails: restored
  api-server-left-stopped:
    commands:
      - ssh control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /root
      - ssh control-plane etcdutl snapshot restore /backups/tuesday.db --data-dir /var/lib/etcd-restored --bump-revision 1000000000 --mark-compacted
      - 'ssh control-plane "sed -i ''s,path: /var/lib/etcd$,path: /var/lib/etcd-restored,'' /etc/kubernetes/manifests/etcd.yaml"'
    fails: serving
  by-hand:
    commands:
      - kubectl create deployment shop --image=nginx:1.27
      - kubectl create configmap prices --from-literal=teapot=24
    fails: restored
  expects-a-merge:
    answers: { later: kept }
    fails: later
    message: later/kept
  leaves-the-scheduler-out:
    edits:
      commands.sh: |
        +ssh control-plane mv /etc/kubernetes/manifests/kube-scheduler.yaml /root
    fails: restored
    message: restored/components

survivors:
  drop:1: &running stopping the API server is a precaution that the task does not require, and the restore succeeds without it
  word:1/3: *running
  word:1/4: *running
  swap:2,3: the data directory is there before the new etcd starts
  swap:3,4: the API server reconnects when etcd has restarted
  twice:1: the second attempt finds no manifest to move
  twice:2: the second attempt is refused, because the directory exists
  word:2/10: any bump of at least a billion will do

redundant:
  serving: it names the cause when the control plane has not come back
blind:
  right:
    - says: Stops the whole control plane, and restores in place
      commands:
        - ssh control-plane
        - sudo mkdir /root/stopped
        - sudo mv /etc/kubernetes/manifests/*.yaml /root/stopped/
        - sleep 30
        - sudo mv /var/lib/etcd /var/lib/etcd.old
        - sudo etcdutl snapshot restore /backups/tuesday.db --data-dir /var/lib/etcd --bump-revision 1000000000 --mark-compacted
        - sudo mv /root/stopped/*.yaml /etc/kubernetes/manifests/
        - exit
        - sleep 60
      answers:
        later: gone
    - says: Restores into a new directory, and changes the hostPath
      commands:
        - ssh control-plane
        - sudo etcdutl --data-dir=/var/lib/etcd-restored snapshot restore /backups/tuesday.db --name=control-plane --initial-cluster=control-plane=https://192.168.64.2:2380 --initial-advertise-peer-urls=https://192.168.64.2:2380 --bump-revision 1000000000 --mark-compacted
        - "sudo sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml"
        - sudo systemctl restart kubelet
        - exit
        - sleep 60
      answers:
        later: gone
  wrong:
    - says: Restores Monday's snapshot
      commands:
        - ssh control-plane
        - sudo mkdir /root/stopped
        - sudo mv /etc/kubernetes/manifests/*.yaml /root/stopped/
        - sleep 30
        - sudo mv /var/lib/etcd /var/lib/etcd.old
        - sudo etcdutl snapshot restore /backups/monday.db --data-dir /var/lib/etcd --bump-revision 1000000000 --mark-compacted
        - sudo mv /root/stopped/*.yaml /etc/kubernetes/manifests/
        - exit
        - sleep 60
      answers:
        later: gone
    - says: Does not bump the revision
      commands:
        - ssh control-plane
        - sudo mkdir /root/stopped
        - sudo mv /etc/kubernetes/manifests/*.yaml /root/stopped/
        - sleep 30
        - sudo mv /var/lib/etcd /var/lib/etcd.old
        - sudo etcdutl snapshot restore /backups/tuesday.db --data-dir /var/lib/etcd
        - sudo mv /root/stopped/*.yaml /etc/kubernetes/manifests/
        - exit
        - sleep 60
      answers:
        later: gone
    - says: Restores into a directory that etcd does not use
      commands:
        - ssh control-plane sudo etcdutl snapshot restore /backups/tuesday.db --data-dir /var/lib/etcd-restored --bump-revision 1000000000 --mark-compacted
        - kubectl create deployment shop --image=nginx:1.27
        - kubectl create configmap prices
      answers:
        later: gone
evidence:
  later: { recording: test/parity/data/keys/etcd.txt }
