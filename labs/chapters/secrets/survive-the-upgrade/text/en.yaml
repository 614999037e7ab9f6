checks:
  upgraded: { title: The control plane runs version 1.36.2 }
  values: { title: "The Secret db can be read, and keeps its value" }
  encrypted: { title: "Secrets are stored encrypted, both old and new" }
  next-encryption:
    title: The next upgrade keeps the encryption
    proves: kubeadm generates the API server's manifest from the ConfigMap kubeadm-config.
  next-others: { title: The next upgrade keeps the colleague's other change }
messages:
  upgraded:
    expected: an upgrade to v1.36.2 that kubeadm has completed
    next: On control-plane, run `kubeadm upgrade apply v1.36.2`. If it fails, read the API server's log with `crictl logs`.
  values:
    expected: db with its original password
    next: The API server needs its flag, its volume and the original key. kubeadm keeps the manifests that it replaces in `/etc/kubernetes/tmp`.
  encrypted:
    expected: no Secret in plain text
    next: Make the API server encrypt again, and then rewrite the Secrets that it has stored in the meantime.
  next-encryption:
    expected: readable, encrypted Secrets after another `kubeadm upgrade apply`
    next: Run `kubeadm upgrade diff` on control-plane. Each flag and volume that it would remove is missing from `kubeadm-config`.
  next-others:
    expected: an audit log on the node after another `kubeadm upgrade apply`
    next: Compare `kubeadm-config` with the colleague's manifest, which an upgrade moves to `/etc/kubernetes/tmp`. The log needs two flags and a writable volume.
  next-others/now:
    expected: an audit log on the node after this upgrade too
    next: kubeadm's configuration is right, but the running API server does not follow it yet. Have kubeadm write its manifest again.
phrases:
  unrecorded: a request for a Secret did not appear in /var/log/kubernetes/audit.log
hints:
  - Before you upgrade, run `kubeadm upgrade diff` on `control-plane`, and read the lines that begin with a minus sign.
  - An upgrade generates the manifest from the ConfigMap `kubeadm-config` in `kube-system`. Flags belong in its `apiServer.extraArgs`, and directories in `apiServer.extraVolumes`.
  - With `kubectl edit configmap kubeadm-config -n kube-system`, add the three flags and the volumes for `/etc/encryption` and `/var/log/kubernetes`. Then run `kubeadm upgrade apply v1.36.2` on the node.
