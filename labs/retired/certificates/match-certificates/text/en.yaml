terms:
  - { term: certificate authority, chinese: 证书颁发机构 }
  - { term: client certificate, chinese: 客户端证书 }
predictions:
  connections:
    ask: What does the client present on each connection, and which CA signed it?
    options:
      api-etcd: API server → etcd
      etcd-etcd: etcd member → another etcd member
      api-kubelet: API server → kubelet, for logs
      kubelet-api: kubelet → API server
      scheduler-api: scheduler → API server
      api-metrics: API server → metrics-server, on behalf of a user
      api-api: API server → another API server
      pod-api: a Pod → API server
      kubelet-pod: kubelet → a Pod, for an HTTPS probe
      shows: presents
      authority: signed by
      apiserver: apiserver.crt
      etcd-client: apiserver-etcd-client.crt
      front-proxy: front-proxy-client.crt
      kubelet: kubelet-client-current.pem
      kubelet-client: apiserver-kubelet-client.crt
      peer: etcd/peer.crt
      scheduler: the certificate in scheduler.conf
      token: a token
      nothing: nothing
      ca: ca.crt (kubernetes)
      etcd-ca: etcd/ca.crt
      front-proxy-ca: front-proxy-ca.crt
      nobody: no CA
checks:
  shows:
    title: Credentials on the first six connections
    proves: A component has a separate certificate for each of its roles.
  bare:
    title: Credentials on the last three connections
    proves: Some connections use a token, or no client credential at all.
  authority:
    title: The signing CAs
    proves: kubeadm creates separate CAs for the cluster, etcd and the front proxy.
messages:
  shows:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: Each client uses a certificate made for that role. The file names usually mention the client, the server or both.
  bare:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: Not every connection uses a client certificate. Pods have tokens, probes present nothing, and API servers share their state through etcd.
  bare/between:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: Without peer proxying, API servers do not connect to each other. They share state through etcd.
  bare/probe:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: The kubelet presents no credential during a probe, and does not verify the application's certificate either.
  shows/server:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: apiserver.crt is valid only for serving. When the API server acts as a client, it uses one of its client certificates.
  authority:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: Read a certificate's issuer with `openssl x509 -in FILE -noout -issuer`. Tokens are not signed by a CA.
  authority/one-ca:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: If this server trusted the cluster CA, it would accept every kubelet and user too. Check the issuer with `openssl x509 -in FILE -noout -issuer`.
hints:
  - Three of the nine rows involve no client certificate, and one of those uses a token.
  - The API server is a client of etcd, kubelets and extension API servers, with a different certificate for each.
  - Both connections to etcd use the etcd CA, and the one to metrics-server uses the front-proxy CA. The other three certificates come from the cluster CA.
simplified:
  - These are kubeadm's file names. Other installers may organize their certificates differently.
