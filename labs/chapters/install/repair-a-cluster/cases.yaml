right:
  restarts-the-kubelet:
    edits:
      commands.sh: |
        +ssh worker-1 systemctl restart kubelet
  default-socket:
    edits:
      commands.sh: |
        -ssh worker-1 'sed -i s,crio/crio,containerd/containerd, /var/lib/kubelet/config.yaml'
        +ssh worker-1 'sed -i /containerRuntimeEndpoint/d /var/lib/kubelet/config.yaml'
  socket-under-var-run:
    edits:
      commands.sh: |
        +ssh worker-1 'sed -i s,/run/containerd,/var/run/containerd, /var/lib/kubelet/config.yaml'
wrong:
  socket-as-a-flag:
    edits:
      commands.sh: |
        -ssh worker-1 'sed -i s,crio/crio,containerd/containerd, /var/lib/kubelet/config.yaml'
        +ssh worker-1 'echo KUBELET_EXTRA_ARGS=--container-runtime-endpoint=unix:///run/containerd/containerd.sock > /etc/default/kubelet'
    fails: node
    message: node/overridden
  only-restarts:
    commands: [ssh worker-1 systemctl restart kubelet]
    fails: node
  only-the-scheduler:
    edits:
      commands.sh: |
        -ssh worker-1 'sed -i s,crio/crio,containerd/containerd, /var/lib/kubelet/config.yaml'
    fails: node
  only-the-node:
    edits:
      commands.sh: |
        -ssh control-plane 'sed -i s/schedular/scheduler/ /etc/kubernetes/manifests/kube-scheduler.yaml'
    fails: scheduler
  deletes-the-mirror-pod:
    commands: [kubectl -n kube-system delete pod kube-scheduler-control-plane --wait=false]
    fails: scheduler
  scales-the-shop-down:
    edits:
      commands.sh: |
        +kubectl scale deployment shop --replicas=0
    fails: shop
  cordons-the-control-plane:
    edits:
      commands.sh: |
        +kubectl cordon control-plane
    fails: others
    message: out-of-scope
  scheduler-as-administrator:
    move: harmful
    edits:
      commands.sh: |
        +ssh control-plane 'sed -i /path:/s/scheduler.conf/admin.conf/ /etc/kubernetes/manifests/kube-scheduler.yaml'
    fails: scheduler
    message: scheduler/identity
  removes-the-controllers:
    edits:
      commands.sh: |
        +sleep 45
        +ssh control-plane rm /etc/kubernetes/manifests/kube-controller-manager.yaml
    fails: others
    message: node-changed
redundant:
  others: It reports changes beyond the task, which would otherwise fail an unrelated check.
  node: The shop cannot run without the node, but this check names the cause.
  scheduler: The shop cannot run without the scheduler, but this check names the cause.
survivors:
  "twice:1": The second substitution finds nothing to change.
  "swap:1,2": The two faults are independent.
blind:
  right:
    - says: Deletes the endpoint, whose default is right, and lets systemd retry
      commands:
        - ssh worker-1 sed -i /containerRuntimeEndpoint/d /var/lib/kubelet/config.yaml
        - ssh control-plane sed -i s/schedular/scheduler/ /etc/kubernetes/manifests/kube-scheduler.yaml
    - says: Moves the manifest out to edit it, and uses the socket's path under /var/run
      commands:
        - ssh control-plane 'mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp/ && sed s/schedular/scheduler/ /tmp/kube-scheduler.yaml > /etc/kubernetes/manifests/kube-scheduler.yaml'
        - ssh worker-1
        - sed -i 's#/run/crio/crio.sock#/var/run/containerd/containerd.sock#' /var/lib/kubelet/config.yaml
        - systemctl daemon-reload && systemctl restart kubelet
  wrong:
    - says: Overrides the endpoint with a flag and leaves the mistake
      commands:
        - ssh control-plane sed -i s/schedular/scheduler/ /etc/kubernetes/manifests/kube-scheduler.yaml
        - ssh worker-1
        - echo KUBELET_EXTRA_ARGS=--container-runtime-endpoint=unix:///run/containerd/containerd.sock > /etc/default/kubelet
        - systemctl restart kubelet
    - says: Copies the kubeconfig to the misspelled name
      commands:
        - ssh worker-1 sed -i s/crio/containerd/g /var/lib/kubelet/config.yaml
        - ssh worker-1 systemctl restart kubelet
        - ssh control-plane cp /etc/kubernetes/scheduler.conf /etc/kubernetes/schedular.conf
    - says: Bypasses the scheduler with nodeName
      commands:
        - ssh worker-1 sed -i s/crio/containerd/g /var/lib/kubelet/config.yaml
        - ssh worker-1 systemctl restart kubelet
        - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"nodeName":"worker-1"}}}}'
