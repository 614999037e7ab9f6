terms:
  - { term: certificate, chinese: 证书 }
  - { term: SAN, chinese: 主体备用名称 }
steps:
  api: |-
    The first complaint in `complaints.txt` is that kubectl fails for everyone. Find the certificate at fault, and repair it over `ssh control-plane`.

    `kubectl get nodes`
  logs: |-
    The next complaint: “I cannot read the logs of any Pod.” Find the connection that fails, and repair it.

    `kubectl logs -n kube-system etcd-control-plane`
  scheduling: "The last complaint: “My new Pods stay Pending.” Find out why, and get them scheduled."
checks:
  api:
    title: kubectl works
    proves: The address that a client connects to must be among the certificate's SANs.
  logs:
    title: Logs can be read
    proves: The API server uses its own client certificate to fetch logs from a kubelet.
  scheduling:
    title: A new Pod is scheduled
    proves: The scheduler uses the certificate that it loaded at startup.
  others:
    title: Credentials that already work stay unchanged
    proves: Only the faulty certificates need to change.
messages:
  api:
    expected: a list of the nodes
    observed: "{said}"
    happened: "`kubectl get nodes` still fails: {said}"
    next: Read the whole error. On `control-plane`, `openssl x509 -noout -text -in FILE` shows a certificate.
  same-names:
    expected: a list of the nodes
    observed: "{said}"
    happened: The API server has a new certificate, but clients still reject it.
    next: Read the SANs of the renewed certificate. Where did the renewal get them from?
  logs:
    expected: the log of etcd
    observed: "{said}"
    happened: "`kubectl logs` still fails: {said}"
    next: Read the error. Which components does a request for logs pass, and how does each identify itself?
  scheduling:
    expected: a node for a new Pod
    observed: the Pod stays Pending
    happened: A new Pod got no node.
    next: Which component gives a Pod its node? Read its log.
  not-read:
    expected: a node for a new Pod
    observed: the Pod stays Pending
    happened: The scheduler's certificate is renewed, but a new Pod still got no node.
    next: Compare the scheduler's age in `crictl ps` with the time of your renewal. When does it read its certificate?
  others:
    expected: only the three broken certificates replaced
    observed: "{count} others were replaced, including {name}"
    happened: The certificate `{name}` was replaced, although nothing was wrong with it.
    next: Undo that command, or start over, and replace only a certificate that you have found faulty.
  api/bypassed:
    expected: the API server's certificate lists 192.168.64.2
    observed: it does not, and kubectl works around that
    happened: Your kubectl works, but only by getting around the faulty certificate.
    next: Every other client still fails. Restore your kubeconfig, and issue a new certificate for the API server.
  api/lost-name:
    expected: the API server's certificate still lists {name}
    observed: it does not
    happened: The API server's certificate no longer lists `{name}`.
    next: Pods reach the API server there. Move the certificate and its key away, and generate them again with kubeadm's default names.
  logs/identity:
    expected: the API server authenticates as kube-apiserver-kubelet-client
    observed: "{subject}"
    happened: The API server now presents another identity to the kubelets.
    next: Undo that command, or start over, and renew `apiserver-kubelet-client`.
  scheduling/expired:
    expected: a valid certificate in scheduler.conf
    observed: it has expired
    happened: Pods get scheduled, but the certificate in `scheduler.conf` has expired.
    next: The scheduler would fail at its next restart. Look it up in `kubeadm certs check-expiration`.
  scheduling/identity:
    expected: the scheduler authenticates as system:kube-scheduler
    observed: "{subject}"
    happened: "`scheduler.conf` no longer identifies `system:kube-scheduler`."
    next: Undo that command, or start over, and renew the scheduler's own certificate.
facts:
  names: The API server's certificate lacks the name by which kubectl calls it.
  kubelet: The certificate with which the API server calls the kubelets has expired.
  scheduler: The scheduler's client certificate has expired.
hints:
  - For each error, ask who presented a certificate to whom. `kubeadm certs check-expiration` reveals two of the three faults.
  - apiserver needs new SANs. apiserver-kubelet-client and scheduler.conf have expired, and the scheduler must be restarted after its renewal.
  - Run `kubectl --tls-server-name=kubernetes get configmap kubeadm-config -n kube-system -o jsonpath='{.data.ClusterConfiguration}' | ssh control-plane 'cat > kubeadm.yaml'`. On the node, move apiserver.crt and apiserver.key out of /etc/kubernetes/pki and run `kubeadm init phase certs apiserver --config kubeadm.yaml`. Run `kubeadm certs renew` for apiserver-kubelet-client and for scheduler.conf. Then run `crictl stop $(crictl ps --name kube-scheduler -q)`.
simplified:
  - All simulated certificates share one placeholder key.
  - Only kubectl checks the API server's SANs here. On a real cluster, the kubelets would be locked out too.
