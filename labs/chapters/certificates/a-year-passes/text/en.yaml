terms:
  - { term: certificate, chinese: 证书 }
  - { term: to renew, chinese: 续期 }
steps:
  files: |-
    It is noon, and the control plane's certificates expire at 13:00. Give them another year.

    `ssh control-plane kubeadm certs check-expiration`
  held: The certificates are renewed, but 13:00 would still bring an outage. Make every component on `control-plane` keep working through it.
  you: The cluster will survive 13:00, but you would be locked out. Keep your own `kubectl` working too.
checks:
  files:
    title: All certificates are valid for another year
    proves: kubeadm issues each one again with the same names and new dates.
  held:
    title: No component fails at the expiry
    proves: A restarted component has loaded its renewed certificate.
  you:
    title: kubectl works after the expiry
    proves: Your kubeconfig is a copy, which you have to update yourself.
  shop:
    title: The Pods of shop are not replaced or restarted
    proves: Applications keep running while control plane components restart.
messages:
  files:
    expected: a year of validity for every certificate
    observed: "{count} expire sooner, including {name}"
    happened: The certificate `{name}` does not have another year.
    next: Run `kubeadm certs check-expiration` on the node again, and read the RESIDUAL TIME column.
  held:
    expected: every component uses its renewed certificate
    observed: "{name} failed when the old one expired"
    happened: With the clock run forward to 13:00, `{name}` failed.
    next: Compare this container's age in `crictl ps` with the time of your renewal. When does it read its certificate?
  held/stopped:
    expected: every control plane component is running
    observed: "{name} is not"
    happened: "`{name}` is not running."
    next: Put its original manifest back in `/etc/kubernetes/manifests`.
  pod-deleted:
    expected: every component uses its renewed certificate
    observed: "{name} failed when the old one expired"
    happened: With the clock run forward to 13:00, `{name}` failed.
    next: Compare this container's age in `crictl ps` with that of its Pod. What did `kubectl delete` remove?
  you:
    expected: a list of the nodes
    observed: "{said}"
    happened: "With the clock run past 13:00, your `kubectl get nodes` failed: {said}"
    next: Read kubectl's error. If it concerns your credentials, compare `~/.kube/config` with `/etc/kubernetes/admin.conf` on the node.
  shop:
    expected: both original Pods of shop, never restarted
    observed: "{left} of them"
    happened: "`shop` no longer has just its two original, undisturbed Pods."
    next: Undo that command, or start over, and restart only control plane containers.
hints:
  - "The old certificates are in three places: the files on the node, the processes that loaded them, and your own kubeconfig."
  - Run `kubeadm certs renew all` on the node. Then restart the containers of the scheduler and the controller manager, and copy admin.conf to your machine.
  - After renewing, run `ssh control-plane 'crictl stop $(crictl ps --name kube-scheduler -q)'`, and the same for kube-controller-manager. Then run `ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config`.
simplified:
  - This cluster has one control plane node. With several, renew and restart on each, one at a time.
  - The simulated API server and etcd reload their certificates by themselves. On a real cluster, restart them too, as kubeadm advises.
