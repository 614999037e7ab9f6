title: Certificates and TLS

quiz:
  authorities:
    stem: "`kubeadm init` creates a cluster with etcd on the same machine. How many certificate authorities does it create?"
    explanations:
      right: There is one CA for the cluster, one for etcd and one for the front proxy. The ServiceAccount key pair is not a CA.
      wrong: Count the files under /etc/kubernetes/pki, including its etcd directory, whose names end in ca.crt.
      certificates/one-authority: With a single CA, any client certificate in the cluster would give access to etcd, so etcd has its own.
      certificates/one-for-all: There is not a CA for each pair of components. One CA signs all the clients that the same servers should trust.
  signer:
    stem: Which CA signed `{name}.crt`?
    options:
      kubernetes: The main cluster CA
      etcd-ca: The dedicated etcd CA
      front-proxy-ca: The front-proxy CA
    explanations:
      kubernetes: The cluster CA signs the API server's certificate, and the client certificates of its users, kubelets and controllers.
      etcd-ca: The etcd CA signs the certificates of etcd's members and of the clients that connect to etcd.
      front-proxy-ca: The front-proxy CA signs the certificate with which the API server forwards requests to extension API servers.
  between-servers:
    stem: Two API servers share one etcd cluster, and neither has `--peer-ca-file` set. Which certificates do they need for each other?
    options:
      pair: A dedicated peer set
      none: No certificates at all
      front-proxy: The front-proxy set
    explanations:
      pair: There is no dedicated set for API servers. They share state by reading and writing the same etcd.
      none: Without peer proxying, they do not connect to each other. Each sees the other's writes through etcd.
      front-proxy: They would use the front-proxy client certificate for the mixed version proxy, but that requires --peer-ca-file.
  kubelet-name:
    stem: Which identity is in the client certificate of the kubelet on `worker-1`?
    options:
      node: system:node:worker-1, in the group system:nodes
      admin: kubernetes-admin, in the group kubeadm:cluster-admins
      account: system:serviceaccount:kube-system:kubelet
    explanations:
      node: The name identifies the node, so the API server can limit the kubelet to what that node's Pods need.
      admin: That is the administrator. If kubelets used it, compromising one node would compromise the whole cluster.
      account: Names of that form come from ServiceAccount tokens, which Pods use. The kubelet has a node certificate.
  probe:
    stem: A liveness probe uses HTTPS. What kind of certificate must the application present?
    options:
      cluster: One signed by the cluster CA
      public: One signed by a public CA
      any: Any, even an expired one
    explanations:
      cluster: The kubelet does not verify the certificate during a probe, so it does not matter which CA signed it.
      public: The kubelet does not consult any list of trusted CAs when it runs an HTTPS probe.
      any: The kubelet skips certificate verification, because a probe checks whether the application responds, not who it is.
  in-a-pod:
    stem: What does an ordinary Pod receive for talking to the API server?
    options:
      certificate: A client certificate and its private key
      token: A token and the cluster CA's certificate
      kubeconfig: A copy of its node's kubeconfig file
    explanations:
      certificate: By default a Pod gets a token instead, which is short-lived and stops working when the Pod is deleted.
      token: The token identifies the Pod's ServiceAccount, and the CA certificate lets the Pod verify the API server.
      kubeconfig: That would let the Pod act as the node. It gets the identity of its own ServiceAccount instead.
  whose-fault:
    stem: The certificate `{name}` expired overnight, and all others are valid. Which error does `kubectl get nodes` end with?
    options:
      x509: "Unable to connect to the server: tls: failed to verify certificate: x509: certificate has expired …"
      login: "error: You must be logged in to the server …"
      forbidden: "Error from server (Forbidden): nodes is forbidden …"
    explanations:
      x509: An x509 error means that kubectl rejected the API server's serving certificate and closed the connection.
      login: This error means that the connection succeeded, but the API server rejected your client certificate.
      forbidden: Forbidden means that you were authenticated but lack permission. An expired certificate fails before that stage.
  scheduler-state:
    stem: The scheduler starts with an expired certificate in `scheduler.conf`. What do you see?
    options:
      crashes: Its container crashes and restarts repeatedly
      running: It is Running, but new Pods stay Pending
      works: It schedules new Pods in the normal way
    explanations:
      crashes: The scheduler does not exit when its requests are rejected at startup. It keeps retrying them.
      running: The API server rejects its requests as Unauthorized, and it keeps retrying. Only its log shows the cause.
      works: The API server checks the certificate's dates, so it rejects every request from this scheduler.
  still-old:
    stem: A running scheduler is being rejected because its certificate has expired. You run `kubeadm certs renew scheduler.conf` and wait a minute. What is its state?
    options:
      reads: It is scheduling Pods again
      keeps: It is still being rejected
      dies: It has exited with an error
    explanations:
      reads: The scheduler reads its kubeconfig only at startup, so it has not seen the renewed certificate.
      keeps: The process still holds the old certificate. Restart its container so that it reads the new file.
      dies: Renewal only writes a file. It does not stop or signal the processes that use it.
  deleted-pod:
    stem: You run `kubectl delete pod kube-scheduler-control-plane -n kube-system`. What happens to the scheduler's container?
    options:
      restarted: It is replaced by a new one
      gone: It stops permanently
      same: It keeps running as before
    explanations:
      restarted: That happens with a Deployment's Pods, but a static Pod is defined by a file on the node.
      gone: The manifest file is still on the node, so the kubelet keeps the container running.
      same: You deleted only the mirror Pod. The kubelet recreates that object without touching the container.
  new-address:
    stem: The control plane's address has changed, and kubectl reports “certificate is valid for 192.168.64.99, not 192.168.64.2”. What fixes it?
    options:
      renew: Renewing the certificate with kubeadm certs renew
      again: Removing the certificate and generating a new one
      restart: Restarting the API server so that it reloads its files
    explanations:
      renew: Renewal copies the SANs from the old certificate, so the result would still contain the old address.
      again: Once the old files are gone, kubeadm init phase certs apiserver creates a certificate with the current address. Pass the cluster's configuration with `--config` to keep its other names.
      restart: The API server would load the same certificate again, which still lists the old address.
  kubelet-renewal:
    stem: On a kubeadm cluster, how is a kubelet's client certificate renewed?
    options:
      kubeadm: By running kubeadm certs renew all
      nobody: It is not, because it does not expire
      itself: By the kubelet, before it expires
    explanations:
      kubeadm: That command renews the control plane's certificates, which do not include the kubelet's own client certificate.
      nobody: It is valid for one year by default, so a long-lived node does need a new one.
      itself: After 70 to 90 percent of the lifetime, the kubelet submits a new CSR, authenticating with its current certificate.
  token-deleted:
    stem: A node joined with a bootstrap token. You then delete all bootstrap tokens. What happens to the node?
    options:
      goes: It soon becomes NotReady
      stays: It continues to work normally
      asks: It has to join the cluster again
    explanations:
      goes: The kubelet sends its heartbeats using its own certificate, so it does not depend on the token.
      stays: The kubelet needed the token only to request its first certificate, which it has used ever since.
      asks: The node already has its certificate, and can renew it without a bootstrap token.
  service-account-key:
    stem: What are the files `sa.key` and `sa.pub` in `/etc/kubernetes/pki` used for?
    options:
      tokens: Signing and verifying ServiceAccount tokens
      serving: Encrypting connections to the API server
      pods: Giving each Pod a copy of a shared private key
    explanations:
      tokens: The private key signs tokens, and the public key verifies them. Anyone with sa.key could impersonate any ServiceAccount.
      serving: The API server's TLS connections use apiserver.crt and apiserver.key, because TLS requires a certificate.
      pods: Pods receive tokens signed with this key. The key itself stays on the control plane.

misconceptions:
  one-authority:
    belief: A cluster has one CA, and it signs everything.
    truth: "kubeadm creates three CAs: one for the cluster, one for etcd and one for the front proxy."
  one-for-all:
    belief: The API server uses the same certificate for every connection.
    truth: It has one serving certificate, and separate client certificates for etcd, kubelets and extension API servers.
  servers-talk:
    belief: API servers need a separate set of certificates for each other.
    truth: They share state through etcd. If peer proxying is configured, they reuse the front-proxy client certificate.
  node-trusts-pod:
    belief: A node and its Pods authenticate each other with a shared CA.
    truth: A Pod's token and CA certificate are for talking to the API server. The kubelet's probes do not verify certificates.
  renewing-repairs:
    belief: Renewing a certificate fixes whatever is wrong with it.
    truth: Renewal sets new dates, but copies the names and addresses from the old certificate.
  files-are-enough:
    belief: A renewed certificate takes effect as soon as the file changes.
    truth: A process that read the file at startup keeps the old certificate until it restarts.
  deleting-restarts:
    belief: Deleting the scheduler's Pod with kubectl restarts it.
    truth: That deletes only the mirror Pod. The kubelet recreates the mirror, and the container keeps running.
  expired-means-dead:
    belief: A component stops when its certificate expires.
    truth: It can keep running while all its requests are rejected, so its Pod can be Running without doing any work.
  renew-all-is-all:
    belief: kubeadm certs renew all renews every certificate in the cluster.
    truth: It covers one control plane node. Kubelets renew their own certificates, and you must update copies of admin.conf.
  node-before-certificate:
    belief: A machine registers as a node first, and gets its certificate afterward.
    truth: The kubelet needs its certificate in order to create the Node object.
  token-stays:
    belief: A node keeps using the token that it joined with.
    truth: The kubelet uses the token to obtain a certificate, and no longer needs it after that.
  everybody-is-admin:
    belief: The kubelet authenticates as the administrator.
    truth: It authenticates as system:node:NAME, whose permissions cover mainly its own node and Pods.
  kubelet-has-an-account:
    belief: The kubelet uses a ServiceAccount.
    truth: ServiceAccounts are meant for Pods. On a kubeadm cluster, the kubelet uses a client certificate.
