steps:
  column: You are about to upgrade `control-plane` and `worker-1` from 1.35.6 to 1.36.2.
  control-plane: The control plane goes first, because no kubelet may be newer. After `ssh control-plane`, point apt at the `v1.36` repository, install kubeadm 1.36.2, and upgrade with it.
  kubelets, drained: Now upgrade the kubelets of `control-plane` and `worker-1` to 1.36.2, including their configuration. Drain each node while you replace its kubelet, and then put it back into service.
predictions:
  column:
    ask: Right after `kubeadm upgrade apply`, which nodes show the new version in `kubectl get nodes`?
    options: { both: Both, first: Only control-plane, neither: Neither }
checks:
  column: { title: "Prediction: the VERSION column" }
  control-plane: { title: The control plane runs version 1.36.2 }
  kubelets:
    title: Both nodes are back in service with version 1.36.2
    proves: A kubelet is a package, which changes version only when you install and restart it.
  drained: { title: "Each kubelet was restarted on a drained node, after the control plane" }
messages:
  control-plane/skew:
    expected: the API server is upgraded before any kubelet
    observed: a kubelet is newer than the API server
    happened: A kubelet is now newer than the API server, which Kubernetes does not support.
    next: Undo that, or start over, and run `kubeadm upgrade apply` first.
  column:
    expected: "{expected}"
    observed: you answered "{answered}"
    next: That column shows the version of each node's kubelet. Which step replaces the kubelet?
  column/first:
    expected: "{expected}"
    observed: you answered "{answered}"
    next: That column shows the version of each node's kubelet. Does `kubeadm upgrade apply` replace any kubelet?
  control-plane:
    expected: the server version v1.36.2
    happened: The API server does not report version 1.36.2.
    next: If `kubeadm version` is still old, check `/etc/apt/sources.list.d` and `apt-mark showhold`. Then run `kubeadm upgrade plan`.
  control-plane/recorded:
    expected: an upgrade that kubeadm has completed
    happened: The API server is new, but kubeadm has recorded no completed upgrade.
    next: On control-plane, run `kubeadm upgrade plan`, and read which components are still old.
  kubelets:
    expected: a ready, schedulable node of version v1.36.2
    happened: A node is not in service with version 1.36.2.
    next: Read STATUS and VERSION in `kubectl get nodes`. If `kubelet --version` on the node differs, the old process is still running.
  kubelets/configuration:
    expected: kubeadm has updated the kubelet's configuration on worker-1
    observed: the new version of kubeadm has not run there
    happened: The kubelet of `worker-1` is new, but its configuration was not upgraded.
    next: On worker-1, run `kubeadm upgrade node`.
  drained:
    expected: each kubelet restarts while its node is drained
    observed: that did not happen on {found}
    happened: The kubelet of `{found}` was not restarted while its node was drained.
    next: A kubelet must not change its minor version while it runs your Pods. Drain the node, restart its kubelet and uncordon it.
  drained/order:
    expected: the control plane is upgraded before the kubelets
    observed: the kubelet of {found} was replaced first
    happened: The kubelet of `{found}` was replaced before the control plane.
    next: A kubelet must not be newer than the API server. Undo that, or start over, and run `kubeadm upgrade apply` first.
  drained/skipped:
    expected: each kubelet restarts while its node is drained
    observed: a new kubelet on a node that was never drained
    happened: You upgraded a kubelet without draining its node.
    next: A kubelet must not change its minor version while it runs your Pods. Drain the node, restart its kubelet and uncordon it.
milestones:
  kubeadm:
    gained: control-plane now has kubeadm 1.36.2.
  kubelet:
    gained: The kubelet of {name} now runs 1.36.2.
hints:
  - On control-plane, run `apt-cache madison kubeadm`. If 1.36 is missing, look at `/etc/apt/sources.list.d/kubernetes.list`.
  - Each node takes the same steps, which are a new kubeadm, `kubeadm upgrade`, a drain, a new kubelet, a restart and an uncordon. Held packages need `apt-mark unhold` first.
  - On each node, change the version in `/etc/apt/sources.list.d/kubernetes.list`, and run `apt-get update` and `apt-get install -y --allow-change-held-packages kubeadm`. Run `kubeadm upgrade apply v1.36.2` on control-plane, or `kubeadm upgrade node` on worker-1. Drain the node, install and restart the kubelet, and uncordon it.
