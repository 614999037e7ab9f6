steps:
  upgraded, next-encryption, next-others: A colleague edited the API server's manifest on `control-plane`, to encrypt Secrets and perhaps more. Upgrade to 1.36.2 with the kubeadm installed there, so that those changes survive both this upgrade and the next.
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
    happened: The control plane does not report a completed upgrade to 1.36.2.
    next: On control-plane, preview the changes with `kubeadm upgrade diff`, before you run `kubeadm upgrade apply v1.36.2`.
  values:
    expected: db with its original password
    happened: The Secret `db` no longer returns its original password.
    next: The API server needs its flag, its volume and the original key. kubeadm keeps the manifests that it replaces in `/etc/kubernetes/tmp`.
  encrypted:
    expected: no Secret in plain text
    happened: etcd holds a Secret in plain text.
    next: Make the API server encrypt again, and then rewrite the Secrets that it has stored in the meantime.
  next-encryption:
    expected: readable, encrypted Secrets after another `kubeadm upgrade apply`
    happened: Another upgrade, run as a test, did not succeed with readable, encrypted Secrets.
    next: Run `kubeadm upgrade diff` on control-plane. Each flag and volume that it would remove is missing from `kubeadm-config`.
  next-others:
    expected: an audit log on the node after another `kubeadm upgrade apply`
    happened: After a test upgrade, a request for a Secret left no audit record.
    next: Compare `kubeadm-config` with the colleague's manifest, which an upgrade moves to `/etc/kubernetes/tmp`. The log needs two flags and a writable volume.
  next-others/now:
    expected: an audit log on the node after this upgrade too
    happened: The running API server did not record a request for a Secret.
    next: kubeadm's configuration is right, but the running API server does not follow it yet. Have kubeadm write its manifest again.
phrases:
  unrecorded: a request for a Secret did not appear in /var/log/kubernetes/audit.log
facts:
  audit: The API server also writes an audit log.
  records: kubeadm keeps its own settings for the API server in the ConfigMap `kubeadm-config`.
hints:
  - Before you upgrade, run `kubeadm upgrade diff` on `control-plane`, and read the lines that begin with a minus sign.
  - An upgrade generates the manifest from the ConfigMap `kubeadm-config` in `kube-system`. Flags belong in its `apiServer.extraArgs`, and directories in `apiServer.extraVolumes`.
  - With `kubectl edit configmap kubeadm-config -n kube-system`, add the three flags and the volumes for `/etc/encryption` and `/var/log/kubernetes`. Then run `kubeadm upgrade apply v1.36.2` on the node.
