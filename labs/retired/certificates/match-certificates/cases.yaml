right:
  columns-turned:
    says: the columns in the other order
    answers:
      connections:
        api-etcd: { authority: etcd-ca, shows: etcd-client }
        etcd-etcd: { authority: etcd-ca, shows: peer }
        api-kubelet: { authority: ca, shows: kubelet-client }
        kubelet-api: { authority: ca, shows: kubelet }
        scheduler-api: { authority: ca, shows: scheduler }
        api-metrics: { authority: front-proxy-ca, shows: front-proxy }
        api-api: { authority: nobody, shows: nothing }
        pod-api: { authority: nobody, shows: token }
        kubelet-pod: { authority: nobody, shows: nothing }
  capitals:
    says: capital letters
    answers:
      connections:
        api-etcd: { shows: ETCD-CLIENT, authority: ETCD-CA }
        etcd-etcd: { shows: PEER, authority: ETCD-CA }
        api-kubelet: { shows: KUBELET-CLIENT, authority: CA }
        kubelet-api: { shows: KUBELET, authority: CA }
        scheduler-api: { shows: SCHEDULER, authority: CA }
        api-metrics: { shows: FRONT-PROXY, authority: FRONT-PROXY-CA }
        api-api: { shows: NOTHING, authority: NOBODY }
        pod-api: { shows: TOKEN, authority: NOBODY }
        kubelet-pod: { shows: NOTHING, authority: NOBODY }
  spaces:
    says: spaces around the words
    answers:
      connections:
        api-etcd: { shows: " etcd-client ", authority: " etcd-ca " }
        etcd-etcd: { shows: " peer ", authority: " etcd-ca " }
        api-kubelet: { shows: " kubelet-client ", authority: " ca " }
        kubelet-api: { shows: " kubelet ", authority: " ca " }
        scheduler-api: { shows: " scheduler ", authority: " ca " }
        api-metrics: { shows: " front-proxy ", authority: " front-proxy-ca " }
        api-api: { shows: " nothing ", authority: " nobody " }
        pod-api: { shows: " token ", authority: " nobody " }
        kubelet-pod: { shows: " nothing ", authority: " nobody " }

wrong:
  between-servers:
    says: a set between API servers
    answers: { connections/api-api/shows: apiserver }
    fails: bare
    message: bare/between
  probe-trusts:
    says: the kubelet shows itself to Pods
    answers: { connections/kubelet-pod/shows: kubelet }
    fails: bare
    message: bare/probe
  one-for-all:
    says: the API server has one certificate
    answers: { connections/api-etcd/shows: apiserver }
    fails: shows
    message: shows/server
  one-for-logs:
    says: the same for kubelets
    answers: { connections/api-kubelet/shows: apiserver }
    fails: shows
    message: shows/server
  pod-certificate:
    says: a Pod shows its node's certificate
    answers: { connections/pod-api/shows: kubelet }
    fails: bare
  one-authority:
    says: one authority for everything
    answers: { connections/api-etcd/authority: ca }
    fails: authority
    message: authority/one-ca
  proxy-by-ca:
    says: the cluster's CA for the front proxy
    answers: { connections/api-metrics/authority: ca }
    fails: authority
    message: authority/one-ca
  kubelet-by-etcd:
    says: etcd's CA for kubelets
    answers: { connections/kubelet-api/authority: etcd-ca }
    fails: authority

standard: []

harmless:
  spaces: { says: spaces around the words }
  capitals: { says: capital letters }
  capital-first: { says: a capital at the front }
  reversed: { says: the answers in reverse order }
  last-first: { says: the last answer first }
  first-last: { says: the first answer last }
  capital-first-cells:
    says: a capital at the front of each
    answers:
      connections:
        api-etcd: { shows: Etcd-client, authority: Etcd-ca }
        etcd-etcd: { shows: Peer, authority: Etcd-ca }
        api-kubelet: { shows: Kubelet-client, authority: Ca }
        kubelet-api: { shows: Kubelet, authority: Ca }
        scheduler-api: { shows: Scheduler, authority: Ca }
        api-metrics: { shows: Front-proxy, authority: Front-proxy-ca }
        api-api: { shows: Nothing, authority: Nobody }
        pod-api: { shows: Token, authority: Nobody }
        kubelet-pod: { shows: Nothing, authority: Nobody }
  rows-turned:
    says: the rows from the last to the first
    answers:
      connections:
        kubelet-pod: { shows: nothing, authority: nobody }
        pod-api: { shows: token, authority: nobody }
        api-api: { shows: nothing, authority: nobody }
        api-metrics: { shows: front-proxy, authority: front-proxy-ca }
        scheduler-api: { shows: scheduler, authority: ca }
        kubelet-api: { shows: kubelet, authority: ca }
        api-kubelet: { shows: kubelet-client, authority: ca }
        etcd-etcd: { shows: peer, authority: etcd-ca }
        api-etcd: { shows: etcd-client, authority: etcd-ca }
evidence:
  connections:
    source: "https://github.com/kubernetes/website/blob/0320d63f3ce0/content/en/docs/setup/best-practices/certificates.md"
