steps:
  anonymous: |-
    The kubelet on `worker-1` shows its Pods to anyone. Require credentials in its `/var/lib/kubelet/config.yaml`, and restart it; the API server must still get in for `kubectl logs shop`.

    `curl -sk https://worker-1:10250/pods | head -c 200`
  tokens: Any ServiceAccount's token still opens everything. Give the monitoring agent's account, `meter`, a role for `/stats/summary`, and then have the kubelet check permissions.
  read-only: |-
    The kubelet also answers on a second port, which checks nothing. Find what opens it, and close it.

    `curl -sS http://worker-1:10255/pods | head -c 200`
checks:
  anonymous:
    title: The kubelet refuses a request without credentials
    proves: The kubelet authenticates its callers itself.
  tokens:
    title: A token gets only what its account needs
    proves: In Webhook mode, the kubelet asks the API server about each caller.
  read-only:
    title: The read-only port is closed
    proves: A flag overrides the kubelet's configuration file.
  logs: { title: kubectl logs works }
  meter: { title: The monitoring agent can read the statistics }
messages:
  anonymous:
    expected: the status 401 from port 10250
    happened: Port 10250 does not answer an anonymous request with 401.
    next: Read `authentication` in `/var/lib/kubelet/config.yaml`. The kubelet needs a restart after an edit, and `journalctl -u kubelet` shows whether it started.
  tokens:
    expected: a refusal for the ServiceAccount `default`
    happened: The ServiceAccount `default` is not refused.
    next: Check the kubelet's authorization mode, and the subjects of your binding.
  tokens/meter:
    expected: a refusal when `meter` asks for a container's log
    happened: "`meter` can read container logs too."
    next: "`nodes/proxy`, `nodes/log` and `pods/log` all open the logs. Grant only the subresource for statistics."
  read-only:
    expected: no read-only port, on 10255 or elsewhere
    happened: The kubelet still has a read-only port.
    next: Run `ssh worker-1 systemctl cat kubelet` to see where the kubelet gets its flags, which override its configuration file.
  logs:
    expected: the log of the Pod `shop`
    happened: "`kubectl logs shop` no longer works."
    next: The API server presents a client certificate. Can the kubelet verify it? Compare its configuration with that on `control-plane`.
  meter:
    expected: the status 200 for `meter` from `/stats/summary`
    happened: "`meter` can no longer read `/stats/summary`."
    next: Send that request, and read the refusal. Nodes belong to no namespace, so the permission needs a ClusterRoleBinding.
hints:
  - The kubelet on `control-plane` still has kubeadm's settings. Compare `/var/lib/kubelet/config.yaml` and `/etc/default/kubelet` on both nodes.
  - The API server has been calling this kubelet anonymously, and the agent has never needed a role. Each needs something before you close the port to them.
  - Turn `anonymous` off, set the mode `Webhook`, restore `x509.clientCAFile`, remove the flag in `/etc/default/kubelet`, and restart the kubelet. Give `meter` a ClusterRole with `get` on `nodes/stats`.
simplified:
  - A real kubelet caches its decisions, so a permission that you remove can work for five more minutes.
