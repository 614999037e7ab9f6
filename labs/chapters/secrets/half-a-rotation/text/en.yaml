steps:
  values: |-
    Some Secrets have been unreadable since a colleague worked on `control-plane`. Find out over `ssh` what changed, and get them back; a repair can take a minute to show.

    `kubectl get secrets -A`
  retired, encrypted: |-
    Your colleague had a reason: the key `spring` has leaked. Finish the rotation, so that no Secret needs that key and it is gone from the configuration, which reloads every minute.

    `sh etcd.sh get /registry/secrets/ --prefix`
checks:
  values:
    title: All three Secrets can be read, and have their values
    proves: A stored value needs the key that it was written with, until it is rewritten.
  retired:
    title: "In the end, the API server does not have the leaked key"
    proves: An old key can go once every Secret has been rewritten with the new one.
  encrypted: { title: Secrets are stored encrypted }
messages:
  values:
    expected: db, mail and bank with their original passwords
    happened: At least one Secret did not return its password.
    next: Compare the key names in `sh etcd.sh get /registry/secrets/ --prefix` with `/etc/kubernetes/pki/keys.yaml` and its backups in `/root`.
  retired:
    expected: a configuration without the leaked key
    happened: The configuration still contains the leaked key.
    next: Rewrite all Secrets while another key is in first place, and then remove the leaked one. A new name does not make it a new key.
  encrypted:
    expected: no Secret in plain text
    happened: etcd holds a Secret in plain text.
    next: Put a provider with a safe key in first place, wait for the reload, and rewrite the Secrets.
  encrypted/new:
    expected: "a new Secret is stored with the prefix `k8s:enc:`"
    happened: A new test Secret was not stored encrypted.
    next: The first provider writes, so it must not be `identity`.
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
  old-key: Some Secrets in etcd are still encrypted with the key `spring`.
hints:
  - Each stored value begins with the name of its key. Do all Secrets use the same one?
  - Restoring the old file would lose the Secret that was written today. For a while, the API server needs both keys, with the new one first.
  - Add the line for `spring` from `/root/keys.yaml.old` below that for `summer`, and run `sleep 61`. Rewrite the Secrets of all namespaces, and then remove the line again.
simplified:
  - This cluster has one API server. With several, all of them must have loaded a key before you put it first on any.
