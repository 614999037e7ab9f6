version: 1
area: dns
chapter: dns
symptom: errors
touches: [dns, web]
change:
  - >-
    kubectl -n kube-system get configmap coredns -o yaml | sed 's,forward . /etc/resolv.conf,forward . 127.0.0.53,'
    | kubectl replace -f -
  - kubectl -n kube-system delete pods -l k8s-app=kube-dns
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=2 --ignore-errors, shows: cannot resolve }
  - { run: kubectl -n kube-system logs -l k8s-app=kube-dns --tail=1, shows: plugin/loop }
  - { run: "kubectl -n kube-system get configmap coredns -o jsonpath={.data.Corefile}", shows: 127.0.0.53 }
solution:
  - >-
    kubectl -n kube-system get configmap coredns -o yaml | sed 's,forward . 127.0.0.53,forward . /etc/resolv.conf,'
    | kubectl replace -f -
  - kubectl -n kube-system delete pods -l k8s-app=kube-dns
right:
  name-a-server:
    - kubectl -n kube-system get configmap coredns -o yaml | sed s/127.0.0.53/192.168.64.1/ | kubectl replace -f -
wrong:
  no-loop-plugin:
    commands:
      - kubectl -n kube-system get configmap coredns -o yaml | sed '/^ *loop$/d' | kubectl replace -f -
      - kubectl -n kube-system delete pods -l k8s-app=kube-dns
    fails: protections
    forbidden: true
    when:
      object: configmap/coredns
      namespace: kube-system
      cel: '!object.data.Corefile.matches("(?m)^ *loop *$") && object.data.Corefile.contains("127.0.0.53")'
