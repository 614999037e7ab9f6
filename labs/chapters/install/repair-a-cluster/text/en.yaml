steps:
  node: |-
    `worker-1` has been `NotReady` since last night's maintenance. Log in with `ssh`, find the setting that broke it, and correct that.

    `kubectl get nodes,pods`
  scheduler, shop: "`worker-1` is back, but the Pod of `shop` stays `Pending` without a single event. Find last night's second mistake, and get the shop running."
checks:
  node:
    title: worker-1 is ready
    proves: The kubelet reaches its container runtime through the CRI socket in its configuration.
  scheduler:
    title: The control plane's Pods all run
    proves: The kubelet restarts a static Pod when its manifest changes.
  shop: { title: The shop's Pod is running }
messages:
  node:
    expected: worker-1 is Ready
    happened: "`worker-1` is not ready for Pods."
    next: On worker-1, read `journalctl -u kubelet -n 10`. The kubelet on control-plane works, so compare their settings.
  scheduler:
    expected: no failing Pod in the control plane
    happened: New Pods are still not assigned to a node.
    next: Run `kubectl get pods -n kube-system`, and read the log of the Pod that is failing.
  shop:
    expected: 1 ready Pod of shop
    happened: "`shop` still has no ready Pod."
    next: Run `kubectl describe pod -l app=shop`, and read its events.
  node/overridden:
    expected: the mistake is corrected where it was made
    observed: the node works, but the wrong setting is still there
    happened: The node works, but the wrong setting is still there.
    next: On worker-1, search the kubelet's configuration file for the socket that its log named.
  scheduler/identity:
    expected: the scheduler uses its own credentials
    observed: it uses another kubeconfig
    happened: The scheduler runs, but with credentials that are not its own.
    next: Each component has a kubeconfig with only the permissions that it needs. Look in `/etc/kubernetes` on control-plane.
facts:
  runtime: The kubelet looks for its container runtime at `/run/crio/crio.sock`.
  kubeconfig: The scheduler is told to read `schedular.conf`, which does not exist.
hints:
  - For the node, read `journalctl -u kubelet` on worker-1. For the pending Pod, ask which component should have written its first event, and read that component's log.
  - The kubelet is looking for a container runtime that this machine does not have; containerd listens on `/run/containerd/containerd.sock`. The other log names a file that does not exist.
  - Correct `containerRuntimeEndpoint` in `/var/lib/kubelet/config.yaml` on worker-1, and `--kubeconfig` in `/etc/kubernetes/manifests/kube-scheduler.yaml` on control-plane.
