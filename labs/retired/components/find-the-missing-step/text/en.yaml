terms:
  - { term: controller manager, chinese: 控制器管理器 }
  - { term: kubelet, chinese: 节点代理 }
  - { term: static Pod, chinese: 静态 Pod }
steps:
  created: |-
    The Deployment `shop` has had no Pods since a colleague left maintenance unfinished. Find out why, and get it to create them; you can `ssh` to `control-plane` and `worker-1`.

    `kubectl get deployments,replicasets,pods`
  running: |-
    `shop` has its two Pods now, but they do not start. Find out how far they got, and get both running on `worker-1`; you can `ssh` to either node.

    `kubectl get pods -o wide`
checks:
  created:
    title: The Deployment has Pods
    proves: The controllers found the stored Deployment as soon as they ran again.
  running:
    title: Two of its Pods run on worker-1
    proves: A Pod that has a node still needs that node's kubelet. The node only looked Ready, because no controller was checking its heartbeats.
  same-app:
    title: shop still asks for two replicas of nginx:1.27
    proves: Nothing was wrong with the Deployment.
messages:
  component-removed:
    expected: a manifest for each component of the control plane
    observed: one that was there is gone
    happened: A component that was working has lost its manifest in `/etc/kubernetes/manifests`, so the kubelet stops it.
    next: Undo that command, or put the file back.
  created:
    expected: Pods that belong to the Deployment shop
    happened: The Deployment `shop` still has no Pods.
    next: Which component creates the first missing object? Look for it in `kubectl get pods -n kube-system`, and read your colleague's note in the whole task.
  running:
    expected: two running Pods of shop on worker-1
    happened: "`shop` has Pods, but fewer than two are running on `worker-1`."
    next: Read the STATUS and NODE columns of `kubectl get pods -o wide`. Which component takes the next step?
  same-app:
    expected: the Deployment shop with two replicas of nginx:1.27
    happened: "`shop` no longer asks for two replicas of `nginx:1.27`."
    next: Undo that change, because the Deployment must stay as it was.
  running/lasting:
    expected: a cluster that carries out the next change too
    observed: shop did not reach three ready replicas when it was scaled up
    happened: The Pods run, but `shop` did not reach three ready replicas when it was scaled up.
    next: Check `kubectl get pods -A` and `kubectl get nodes`. Every component must stay running.
phrases:
  no-pods: there are none
  not-running: fewer are running there
milestones:
  kubelet:
    gained: The kubelet on `worker-1` runs again.
    lost: The kubelet on `worker-1` has stopped again.
facts:
  manager: The control plane has a scheduler, but no `kube-controller-manager`.
  kubelet: The kubelet on `worker-1` is not running.
hints:
  - Run `kubectl get deployments,replicasets,pods -o wide`, and find the last object of the chain that exists.
  - Compare `kubectl get pods -n kube-system` with the chapter's four control plane Pods. Once the Pods have a node, check the services of that node with `systemctl status NAME`.
  - Run `ssh control-plane mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests`, then `ssh worker-1 systemctl start kubelet`.
