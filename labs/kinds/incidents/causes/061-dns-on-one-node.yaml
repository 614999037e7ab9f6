version: 1
since: 2
area: dns
chapter: dns
symptom: intermittent
touches: [dns, nodes, web, api]
change:
  - >-
    kubectl -n kube-system patch deployment coredns
    -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"<<node.db>>"}}}}}'
  - kubectl -n kube-system rollout status deployment/coredns --timeout=90s
  - kubectl -n kube-system patch service kube-dns -p '{"spec":{"internalTrafficPolicy":"Local"}}'
diagnosis:
  - run: for i in $(seq 20); do <<request>> -f > /dev/null || break; done; kubectl -n <<ns>> logs -l app=<<api>> --prefix --tail=8 --ignore-errors
    shows: cannot resolve
  - { run: kubectl -n kube-system get pods -l k8s-app=kube-dns -o wide, shows: <<node.db>> }
  - { run: kubectl -n kube-system describe service kube-dns, shows: Local }
solution:
  - kubectl -n kube-system patch service kube-dns -p '{"spec":{"internalTrafficPolicy":"Cluster"}}'
  - >-
    kubectl -n kube-system patch deployment coredns
    -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":null}}}}}'
right:
  leave-it-pinned:
    - kubectl -n kube-system patch service kube-dns -p '{"spec":{"internalTrafficPolicy":"Cluster"}}'
  only-prefer:
    - >-
      kubectl -n kube-system patch service kube-dns
      -p '{"spec":{"internalTrafficPolicy":null,"trafficDistribution":"PreferSameNode"}}'
wrong:
  more-servers:
    commands: [kubectl -n kube-system scale deployment/coredns --replicas=4]
    fails: restored
    when: { object: deployment/coredns, namespace: kube-system, cel: object.spec.replicas > 2 }
