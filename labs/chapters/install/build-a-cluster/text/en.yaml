steps:
  dns: You are about to create a cluster on two prepared machines.
  control-plane: Both machines have the Kubernetes packages. Log in with `ssh control-plane`, and use `kubeadm init` to start a cluster whose Pods get addresses from `10.244.0.0/16`.
  worker: The API server responds. Leave `control-plane` with `exit`, and run the join command that kubeadm printed on `worker-1`.
  network: Both nodes stay `NotReady`, and CoreDNS waits, because kubeadm installs no Pod network. Add Flannel, whose manifest is at `https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml`.
predictions:
  dns:
    ask: Right after `kubeadm init`, what is the state of CoreDNS?
    options: { running: Its Pods are running, pending: Its Pods are pending, absent: It is not installed }
checks:
  dns: { title: "Prediction: CoreDNS after init" }
  control-plane: { title: The API server is ready }
  worker: { title: worker-1 has joined }
  network:
    title: The nodes are ready, and CoreDNS runs
    proves: Nodes become ready only once a network plugin is installed.
messages:
  network/range:
    expected: a cluster whose Pods get addresses from 10.244.0.0/16
    observed: the cluster was created without that range
    happened: The cluster was created without the Pod range `10.244.0.0/16`, which the network plugin will need.
    next: Undo that command, or run `kubeadm reset`. Then give `kubeadm init` the option `--pod-network-cidr`.
  dns:
    expected: "{expected}"
    observed: you answered "{answered}"
    next: kubeadm installs CoreDNS as an ordinary Deployment. What does an ordinary Pod need from its node?
  dns/running:
    expected: "{expected}"
    observed: you answered "{answered}"
    next: kubeadm installs no network plugin. Can a Pod that needs a Pod IP start without one?
  dns/absent:
    expected: "{expected}"
    observed: you answered "{answered}"
    next: Look for the `[addons]` lines in the output of `kubeadm init`.
  control-plane:
    expected: an API server that responds
    happened: kubectl finds no ready API server.
    next: Read the end of the output of `kubeadm init` on control-plane.
  worker:
    expected: a node named worker-1
    happened: The cluster has no node named `worker-1`.
    next: Read the end of the output of `kubeadm join` on worker-1.
  network:
    expected: every node is Ready
    observed: a node is not ready
    happened: Not every node is `Ready`.
    next: Read the condition Ready in `kubectl describe nodes`.
  network/dns:
    expected: 2 ready Pods of CoreDNS
    happened: The nodes are ready, but CoreDNS does not have two ready Pods.
    next: Run `kubectl get pods -A`, and read the log of any Pod that is crashing.
hints:
  - There are three steps, one on each machine and one with kubectl. Begin with `ssh control-plane`.
  - "`kubeadm init` needs the Pod range, and prints the command for the worker. If you forgot the range, run `kubeadm reset` and begin again."
  - Run `kubeadm init --pod-network-cidr=10.244.0.0/16` on control-plane, the printed `kubeadm join` on worker-1, and `kubectl apply -f` with Flannel's address.
