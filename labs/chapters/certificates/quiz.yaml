authorities:
  kind: number
  claims: [001-60]
  experiment: certificates-authorities
  unit: count
  right: 3
  misconceptions: [[1, one-authority], [5, one-for-all]]
  section: the-certificates-of-a-cluster

signer:
  claims: [001-61, 001-62]
  experiment: certificates-signer
  facts: { name: apiserver-etcd-client }
  options: [kubernetes, etcd-ca, front-proxy-ca]
  right: etcd-ca
  misconceptions: { kubernetes: one-authority, front-proxy-ca: one-for-all }
  variants:
    - facts: { name: apiserver-kubelet-client }
      options: [kubernetes, etcd-ca, front-proxy-ca]
      right: kubernetes
      misconceptions: { etcd-ca: one-for-all, front-proxy-ca: one-for-all }
  section: etcd-ca

between-servers:
  claims: [001-63]
  source: https://kubernetes.io/docs/setup/best-practices/certificates/
  options: [pair, none, front-proxy]
  right: none
  misconceptions: { pair: servers-talk, front-proxy: servers-talk }
  section: service-account-keys

kubelet-name:
  claims: [001-64]
  experiment: certificates-kubelet-name
  options: [node, admin, account]
  right: node
  misconceptions: { admin: everybody-is-admin, account: kubelet-has-an-account }
  section: cluster-ca

probe:
  claims: [001-65]
  source: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
  options: [cluster, public, any]
  right: any
  misconceptions: { cluster: node-trusts-pod, public: node-trusts-pod }

in-a-pod:
  kind: predict-run
  claims: [001-65]
  experiment: certificates-in-a-pod
  options: [certificate, token, kubeconfig]
  right: token
  misconceptions: { certificate: node-trusts-pod, kubeconfig: everybody-is-admin }
  section: service-account-keys

whose-fault:
  kind: predict-output
  claims: [001-64]
  experiment: certificates-whose-fault
  facts: { name: admin.conf }
  options: [x509, login, forbidden]
  right: login
  misconceptions: { x509: one-for-all, forbidden: everybody-is-admin }
  variants:
    - facts: { name: apiserver }
      options: [x509, login, forbidden]
      right: x509
      misconceptions: { login: one-for-all, forbidden: everybody-is-admin }
  section: read-the-error

scheduler-state:
  kind: predict-run
  claims: [001-64]
  experiment: certificates-scheduler-state
  options: [running, crashes, works]
  right: running
  misconceptions: { crashes: expired-means-dead, works: files-are-enough }
  section: read-the-error

still-old:
  kind: predict-run
  claims: [001-60]
  experiment: certificates-still-old
  options: [reads, keeps, dies]
  right: keeps
  misconceptions: { reads: files-are-enough, dies: expired-means-dead }
  section: renew-and-replace-certificates

deleted-pod:
  kind: predict-run
  claims: [001-60]
  experiment: certificates-deleted-pod
  options: [restarted, gone, same]
  right: same
  misconceptions: { restarted: deleting-restarts, gone: deleting-restarts }
  section: renew-and-replace-certificates

new-address:
  claims: [001-60]
  experiment: certificates-new-address
  options: [renew, restart, again]
  right: again
  misconceptions: { renew: renewing-repairs, restart: files-are-enough }
  section: when-the-names-are-wrong

kubelet-renewal:
  claims: [001-64]
  experiment: certificates-kubelet-renewal
  options: [kubeadm, nobody, itself]
  right: itself
  misconceptions: { kubeadm: renew-all-is-all, nobody: token-stays }
  section: how-a-new-node-gets-its-certificate

token-deleted:
  kind: predict-run
  claims: [001-64]
  experiment: certificates-token-deleted
  options: [goes, asks, stays]
  right: stays
  misconceptions: { goes: token-stays, asks: node-before-certificate }
  section: how-a-new-node-gets-its-certificate

service-account-key:
  claims: [001-60]
  asks: recall
  source: https://kubernetes.io/docs/setup/best-practices/certificates/
  options: [tokens, serving, pods]
  right: tokens
  misconceptions: { serving: one-for-all, pods: node-trusts-pod }
  section: service-account-keys
