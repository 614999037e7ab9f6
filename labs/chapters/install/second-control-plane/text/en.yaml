steps:
  failure: This cluster depends on one machine, so you are about to add `control-plane-2`, with a second etcd member.
  node, etcd: Join `control-plane-2` as a second control plane node, over `ssh`. The output of `kubeadm init` is long lost, so you need a new token, and a way to get the shared certificates there.
predictions:
  failure:
    ask: Once it has joined, what happens to writes if `control-plane-2` loses power?
    options:
      continue: They continue as before
      election: They pause briefly for an election
      stop: They fail until it returns
checks:
  failure: { title: "Prediction: losing one of two" }
  node: { title: control-plane-2 runs the control plane's components }
  etcd:
    title: Its etcd member has joined
    proves: With stacked etcd, each control plane node adds one voting member.
messages:
  node/worker:
    expected: a node control-plane-2 with the role control-plane
    happened: "`control-plane-2` has joined as a worker."
    next: Undo that command, or run `kubeadm reset` there and delete its Node. Then join with `--control-plane`.
  failure:
    expected: "{expected}"
    observed: you answered "{answered}"
    next: How many of two members make a majority? Try it with `ssh control-plane-2 poweroff`, and then start over.
  failure/continue:
    expected: "{expected}"
    observed: you answered "{answered}"
    next: etcd needs a majority of its members for each write. How many is a majority of two?
  failure/election:
    expected: "{expected}"
    observed: you answered "{answered}"
    next: A candidate needs the votes of a majority. Can one of two members win an election?
  node:
    expected: a node control-plane-2 with the role control-plane
    happened: "`control-plane-2` is not a control plane node yet."
    next: Read the errors of `kubeadm join`. On control-plane, `kubeadm init phase upload-certs --upload-certs` prints a key for the certificates.
  node/api-server:
    expected: a running API server on control-plane-2
    happened: No API server runs on `control-plane-2`.
    next: Run `kubectl get pods -n kube-system`. A label alone does not start any component.
  etcd:
    expected: a started etcd member named control-plane-2
    happened: etcd has no started member on `control-plane-2`.
    next: Run `etcdctl member list`, and look for lines with `[etcd]` in the output of `kubeadm join`.
hints:
  - You need two things from `control-plane`, a join command and a certificate key. `kubeadm token create --print-join-command` and `kubeadm init phase upload-certs` lead to them.
  - A control plane node joins with a worker's command and two more options. One of them passes the key that decrypts the uploaded certificates.
  - Run `kubeadm init phase upload-certs --upload-certs` and `kubeadm token create --print-join-command`. Run the printed command on control-plane-2, with `--control-plane --certificate-key KEY`.
