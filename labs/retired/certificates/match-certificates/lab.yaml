schema: workbook.lab/v2
seed: 141
answer: predictions
kind: ordering
claims: [000-23, 001-60, 001-61, 001-62, 001-63, 001-64, 001-65]
simulatedOnly: answers
cluster: { nodes: [{ name: control-plane }, { name: worker-1 }], addOns: [kubeadm] }
reducedCluster: true
setUp:
  - kubectl apply -f web.yaml
  - kubectl wait --for=condition=Ready pod/web --timeout=60s
settle:
  - kubectl rollout status deployment/coredns -n kube-system

predictions:
  - id: connections
    kind: table
    rows: [api-etcd, etcd-etcd, api-kubelet, kubelet-api, scheduler-api, api-metrics, api-api, pod-api, kubelet-pod]
    columns:
      - id: shows
        kind: choice
        options: [apiserver, etcd-client, front-proxy, kubelet, kubelet-client, peer, scheduler, token, nothing]
      - { id: authority, kind: choice, options: [ca, etcd-ca, front-proxy-ca, nobody] }
    # API servers do not connect to each other, and a probe presents no certificate, so these rows have no run.
    answer:
      api-api: { shows: nothing, authority: nobody }
      kubelet-pod: { shows: nothing, authority: nobody }

runs:
  # Source: the flags that kubeadm gives each component; kubernetes.io, PKI certificates and requirements.
  - each:
      api-etcd: { shows: etcd-client, node: control-plane, file: /etc/kubernetes/pki/apiserver-etcd-client.crt }
      etcd-etcd: { shows: peer, node: control-plane, file: /etc/kubernetes/pki/etcd/peer.crt }
      api-kubelet:
        { shows: kubelet-client, node: control-plane, file: /etc/kubernetes/pki/apiserver-kubelet-client.crt }
      kubelet-api: { shows: kubelet, node: worker-1, file: /var/lib/kubelet/pki/kubelet-client-current.pem }
      api-metrics: { shows: front-proxy, node: control-plane, file: /etc/kubernetes/pki/front-proxy-client.crt }
    steps:
      - ssh <<node>> "openssl x509 -in <<file>> -noout -subject -issuer"
      - observe: connections/<<id>>
        cel: >-
          {"shows": "<<shows>>", "authority": stdout.find("issuer=.*").replace("issuer=CN = ", "").replace("kubernetes", "ca")}
  - steps:
      - >-
        ssh control-plane "sed -n 's/.*client-certificate-data: //p' /etc/kubernetes/scheduler.conf |
        base64 -d | openssl x509 -noout -subject -issuer"
      - observe: connections/scheduler-api
        cel: >-
          {"shows": "scheduler", "authority": stdout.find("issuer=.*").replace("issuer=CN = ", "").replace("kubernetes", "ca")}
  - steps:
      - kubectl exec web -- ls /var/run/secrets/kubernetes.io/serviceaccount
      - observe: connections/pod-api
        cel: >-
          {"shows": "token" in stdout.split("\n") && !stdout.contains("tls.crt") ? "token" : "nothing",
          "authority": "nobody"}

checks:
  - id: shows
    points: 4
    prediction: connections
    rows: [api-etcd, etcd-etcd, api-kubelet, kubelet-api, scheduler-api, api-metrics]
    columns: [shows]
    diagnoses:
      - { cell: api-etcd/shows, answer: apiserver, message: server, misconception: certificates/one-for-all }
      - cell: api-kubelet/shows
        answer: apiserver
        message: server
        misconception: certificates/one-for-all
  - id: bare
    points: 3
    prediction: connections
    rows: [api-api, pod-api, kubelet-pod]
    columns: [shows]
    diagnoses:
      - { cell: api-api/shows, answer: apiserver, message: between, misconception: certificates/servers-talk }
      - cell: kubelet-pod/shows
        answer: kubelet
        message: probe
        misconception: certificates/node-trusts-pod
  - id: authority
    points: 4
    prediction: connections
    columns: [authority]
    diagnoses:
      - { cell: api-etcd/authority, answer: ca, message: one-ca, misconception: certificates/one-authority }
      - { cell: etcd-etcd/authority, answer: ca, message: one-ca, misconception: certificates/one-authority }
      - cell: api-metrics/authority
        answer: ca
        message: one-ca
        misconception: certificates/one-authority
