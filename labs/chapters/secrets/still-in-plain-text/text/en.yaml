steps:
  new: |-
    Encryption at rest is on, yet yesterday's Secrets are in plain text. Find out why, and get new ones encrypted; the API server on `control-plane` rereads its encryption configuration every minute.

    `sh etcd.sh get /registry/secrets/ --prefix`
  stored: |-
    A stolen backup would still reveal the old Secrets. Get every Secret in the cluster encrypted.

    `sh etcd.sh get /registry/secrets/ --prefix`
checks:
  new:
    title: A new Secret is stored encrypted
    proves: The first provider decides how an object is written.
  stored:
    title: No Secret in etcd is in plain text
    proves: An existing Secret is encrypted only when it is written again.
  values: { title: "The Secrets can be read, and keep their values" }
messages:
  new:
    expected: "a stored value that begins with `k8s:enc:`"
    happened: A new test Secret was not stored encrypted.
    next: Follow `--encryption-provider-config` from the API server's manifest. What does that configuration do with a new Secret?
  stored:
    expected: no Secret in plain text
    happened: etcd holds a Secret in plain text.
    next: Check every namespace. Was each Secret last written before or after the API server reloaded the file?
  values:
    expected: db and bank with their original passwords
    happened: "`db` and `bank` no longer both return their original passwords."
    next: A Secret in plain text can be read only while `identity` is among the providers. Keep it until you have rewritten them all.
  values/restart:
    expected: readable Secrets after a restart of the API server
    happened: After a test restarted the API server, reading Secrets failed.
    next: A running API server ignores an invalid file, but cannot start with one. Read the file again, and look for errors in the server's log.
  rejected:
    expected: an encryption configuration that the API server accepts
    observed: the API server rejects the file, and still uses the last valid version
    happened: The API server rejects the file, and still uses its last valid version.
    next: Read the reason in `kubectl -n kube-system logs kube-apiserver-control-plane`, and correct the file.
facts:
  order: The first provider is `identity`, which encrypts nothing.
hints:
  - Find the file's path in `/etc/kubernetes/manifests/kube-apiserver.yaml` on `control-plane`, and read the list of providers.
  - The first provider writes, and all of them read. Changing the file changes nothing that is already stored.
  - Move `identity` to the end of the list, run `sleep 61`, and then `kubectl get secrets -A -o json | kubectl replace -f -`.
simplified:
  - This cluster has one API server. With several, all of them must have loaded a key before you put it first on any.
