covers: { cka: troubleshooting/networking }
chapter: dns
variables:
  k: kubectl -n <<namespace>>
  # cspell:ignore foward promethus
  typo:
    - { right: forward, wrong: foward }
    - { right: loadbalance, wrong: loadbalancer }
    - { right: prometheus, wrong: promethus }
  label: [coredns, dns, core-dns]
  system: kubectl -n kube-system
cluster: { addOns: [kubeadm] }
setUp:
  - <<system>> get configmap coredns -o yaml | sed s/<<typo.right>>/<<typo.wrong>>/ | <<system>> replace -f -
  - <<system>> set selector service kube-dns k8s-app=<<label>>
  - <<system>> delete pods -l k8s-app=kube-dns --now
  - <<k>> run client --image=busybox:1.37 -- sleep 86400
  - sleep 5
mayChange: [ConfigMap kube-system/*, Service kube-system/*, Deployment kube-system/*]
durationSeconds: 20
checks:
  - id: running
    points: 2
    conditions:
      - { object: deployment/coredns, namespace: kube-system, field: status.readyReplicas, equals: 2 }
  - id: resolves
    points: 2
    conditions:
      - { command: <<k>> exec client -- nslookup kubernetes.default.svc.cluster.local, matches: '10\.96\.0\.1$' }
solution: |
  <<system>> get pods --show-labels
  <<system>> logs deployment/coredns
  <<system>> get configmap coredns -o yaml | sed s/<<typo.wrong>>/<<typo.right>>/ | <<system>> replace -f -
  <<system>> rollout restart deployment/coredns
  <<system>> get service kube-dns -o wide
  <<system>> set selector service kube-dns k8s-app=kube-dns
right:
  pods-deleted: { replace: { rollout restart deployment/coredns: delete pods -l k8s-app=kube-dns } }
wrong:
  only-the-corefile: { replace: { <<system>> set selector service kube-dns k8s-app=kube-dns: "" }, fails: resolves }
