version: 1
area: dns
chapter: dns
symptom: errors
touches: [dns, web]
variables:
  zone: [cluster.locl, cluster.internal, prod.local]
change:
  - >-
    kubectl -n kube-system get configmap coredns -o yaml | sed 's/kubernetes cluster.local/kubernetes <<zone>>/'
    | kubectl replace -f -
  - kubectl -n kube-system rollout restart deployment/coredns
  - kubectl -n kube-system rollout status deployment/coredns --timeout=60s
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=2 --ignore-errors, shows: cannot resolve }
  - run: kubectl -n <<ns>> exec deployment/<<api>> -- nslookup kubernetes.default.svc.cluster.local
    shows: NXDOMAIN
  - { run: "kubectl -n kube-system get configmap coredns -o jsonpath={.data.Corefile}", shows: <<zone>> }
solution:
  - >-
    kubectl -n kube-system get configmap coredns -o yaml | sed 's/kubernetes <<zone>>/kubernetes cluster.local/'
    | kubectl replace -f -
  - kubectl -n kube-system rollout restart deployment/coredns
right:
  wait-for-reload:
    - >-
      kubectl -n kube-system get configmap coredns -o yaml | sed 's/kubernetes <<zone>>/kubernetes cluster.local/'
      | kubectl replace -f -
wrong:
  node-resolver:
    commands:
      - kubectl -n <<ns>> patch deployment <<api>> -p '{"spec":{"template":{"spec":{"dnsPolicy":"Default"}}}}'
    fails: restored
    when: { object: deployment/<<api>>, field: spec.template.spec.dnsPolicy, equals: Default }
