terms:
  - { term: bootstrap token, chinese: 引导令牌 }
  - { term: certificate signing request, chinese: 证书签名请求 }
steps:
  joined: |-
    The cluster needs `worker-2`, and a colleague's ticket says how a node joined months ago. Decide how much of that advice still holds, and join the machine over `ssh`.

    `cat ticket.txt`
  identity, order: "`worker-2` started with nothing but a bootstrap token, and is now a node."
predictions:
  order:
    ask: Put the steps of joining a node in order.
    options:
      token: An administrator creates a bootstrap token
      request: The kubelet submits a certificate signing request
      approval: A controller approves the request
      signature: A controller signs the certificate
      node: The Node object is created
      lease: The node sends its first heartbeat
  identity:
    ask: A month later, how does the kubelet authenticate to the API server?
    options:
      token: With the bootstrap token
      node: With a certificate that names its node
      admin: With the administrator's certificate
      account: With a ServiceAccount token
checks:
  order:
    title: The steps of joining
    proves: The kubelet needs a signed certificate before it can register its Node.
  identity:
    title: The kubelet's credential
    proves: Its certificate names the user system:node:worker-2, in the group system:nodes.
  joined:
    title: worker-2 is Ready
    proves: A valid bootstrap token lets the kubelet request its certificate. Let the token expire, and give the CA's hash, or the node may join an impostor.
  key:
    title: No private key of the control plane, including the one in admin.conf, is ever copied to worker-2
    proves: A node needs only the CA's public certificate.
messages:
  order:
    expected: "{first} before {second}"
    observed: the opposite order
    next: A request must be submitted, approved and signed before the kubelet can act as a node.
  order/node-first:
    expected: "{first} before {second}"
    observed: the opposite order
    next: The kubelet creates the Node object itself, which it can do only once it has its certificate.
  identity/token:
    expected: "{expected}"
    observed: "{answered}"
    next: A bootstrap token expires after a day by default. Consider what the kubelet obtained with it.
  identity/admin:
    expected: "{expected}"
    observed: "{answered}"
    next: That would give every node full control of the cluster. On a worker, run `openssl x509 -in /var/lib/kubelet/pki/kubelet-client-current.pem -noout -subject` to see its identity.
  identity/account:
    expected: "{expected}"
    observed: "{answered}"
    next: ServiceAccounts are meant for Pods, and the kubelet does not run in a Pod. Consider what its signing request produced.
  joined:
    expected: worker-2 in the state Ready
    observed: "{said}"
    happened: The cluster does not list `worker-2` as `Ready`.
    next: Did `kubeadm join` run on `worker-2`? If it did, read its whole output.
  key:
    expected: no control plane private key on the new node
    observed: "{path}"
    happened: "`worker-2` holds a private key of the control plane."
    next: "Anyone with the CA's key can sign an administrator's certificate. Undo that command, or start over: joining needs only a token."
  joined/object-only:
    expected: the kubelet on worker-2 has joined with its own certificate
    observed: there is only a Node object
    happened: There is a Node object, but no kubelet has joined.
    next: A Node object runs nothing. Delete it, and run `kubeadm join` on worker-2.
  key/removed:
    expected: no private key of the control plane reaches worker-2
    observed: a command copied one there
    happened: A private key of the control plane has been on `worker-2`.
    next: Deleting the copy does not undo the exposure. Start over, and join with a bootstrap token alone.
hints:
  - Run the ticket's command on worker-2 and read the error. Which part of the command has a limited lifetime?
  - "`ssh control-plane kubeadm token create --print-join-command` prints a fresh command to run on worker-2."
  - ssh worker-2 "$(ssh control-plane kubeadm token create --print-join-command)"
simplified:
  - On a real machine, you would first install a container runtime, the kubelet and kubeadm.
  - A real kubeadm also uses the token to verify the CA certificate that it downloads. Here it checks only the hash.
phrases:
  not-joined: worker-2 has not joined the cluster, or is not Ready
