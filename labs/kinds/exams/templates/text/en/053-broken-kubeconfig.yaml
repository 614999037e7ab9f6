title: Repair a kubeconfig
task: |
  A pipeline cannot reach this cluster with the kubeconfig `<<file>>`, although the token in that file is valid.

  1. Repair the file so that its context `<<app>>` connects as the ServiceAccount `<<app>>`. It must still verify the server's certificate.
  2. Make that the file's current context, with the default namespace `<<namespace>>`.
checks:
  connects: The context connects as the ServiceAccount
  default: It is the current context, with the namespace
messages:
  verified: The file does not skip TLS verification
explanation: |
  A context only names a cluster and a user, and both must be entries of the file. Compare the server's address with that in your own kubeconfig. `--kubeconfig` makes `kubectl config` edit another file.
