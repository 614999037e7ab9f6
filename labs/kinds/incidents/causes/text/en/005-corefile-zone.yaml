title: CoreDNS serves the wrong zone
change: An edit of the Corefile changed the zone of the `kubernetes` plugin to `<<zone>>`, and CoreDNS was restarted.
explanation: >-
  Pods still search for names under `cluster.local`, as the kubelet tells them to. CoreDNS no longer served that zone and forwarded those
  queries to the node's resolver, which does not know them. CoreDNS itself stayed healthy. The front end kept reaching the API only
  because nginx resolves its upstream once, at startup. Restore the zone, then restart CoreDNS or wait for it to reload.
diagnosis:
  - The API cannot resolve the name of a Service.
  - Even the API server's name does not exist, so the problem is not one Service.
  - The `kubernetes` plugin serves another zone than `cluster.local`.
wrong:
  node-resolver: "`dnsPolicy: Default` gives a Pod its node's resolver, which knows no Services."
