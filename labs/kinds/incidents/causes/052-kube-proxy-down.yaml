version: 1
area: nodes
chapter: kube-proxy
symptom: fragile
touches: [nodes, dns, web, api, db, cache, worker, entry]
change:
  - >-
    kubectl -n kube-system get configmap kube-proxy -o yaml | sed 's/^    mode: ""/    mode: nftable/'
    | kubectl replace -f -
exposedBy:
  - kubectl -n kube-system delete pods -l k8s-app=kube-proxy
diagnosis:
  - { run: kubectl -n kube-system get pods, shows: kube-proxy.*0/1 }
  - { run: kubectl -n kube-system logs daemonset/kube-proxy, shows: Invalid value }
solution:
  - >-
    kubectl -n kube-system get configmap kube-proxy -o yaml | sed 's/mode: nftable$/mode: iptables/'
    | kubectl replace -f -
  - kubectl -n kube-system delete pods -l k8s-app=kube-proxy
right:
  finish-the-change:
    - >-
      kubectl -n kube-system get configmap kube-proxy -o yaml | sed 's/mode: nftable$/mode: nftables/'
      | kubectl replace -f -
    - kubectl -n kube-system rollout restart daemonset/kube-proxy
wrong:
  restart:
    commands: [kubectl -n kube-system rollout restart daemonset/kube-proxy]
    fails: lasting
    when:
      holds: >-
        commands.exists(c, c.stdout.matches("kube-proxy.* (restarted|deleted)"))
        && !commands.exists(c, c.stdout.contains("configmap/kube-proxy"))
