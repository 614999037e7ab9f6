connections:
  api-etcd: { shows: etcd-client, authority: etcd-ca }
  etcd-etcd: { shows: peer, authority: etcd-ca }
  api-kubelet: { shows: kubelet-client, authority: ca }
  kubelet-api: { shows: kubelet, authority: ca }
  scheduler-api: { shows: scheduler, authority: ca }
  api-metrics: { shows: front-proxy, authority: front-proxy-ca }
  api-api: { shows: nothing, authority: nobody }
  pod-api: { shows: token, authority: nobody }
  kubelet-pod: { shows: nothing, authority: nobody }
