title: Encrypt Secrets at rest
task: |
  The API server and etcd run on `control-plane`.

  1. Make the API server encrypt the Secrets that it stores, with a new key named `<<key>>`. Use the provider `secretbox`, `aescbc` or `aesgcm`.
  2. The Secrets that already exist, in any namespace, must be stored encrypted too.

  Every Secret must stay readable through the API, with its value.
checks:
  new: A new Secret is stored encrypted
  old: The existing Secrets are stored encrypted
  readable: The Secrets keep their values
explanation: |
  The first provider encrypts, and all of them are tried for reading, so `identity` comes last. With several API servers, keep it first until all of them have the key. A stored Secret changes only when it is written again. Backups from before still hold the plain values. Kubernetes advises against `aescbc`, and against `aesgcm` without automatic rotation. On a real cluster, also add the flag and its volume to the ConfigMap `kubeadm-config`, or the next upgrade removes them.
