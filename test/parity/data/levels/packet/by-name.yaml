pin: dfab7543cd732706
digest: 04aa610af249f194
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The image whoami is nginx.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - "Between two answers: ssh control-plane ': >/var/log/coredns.log'"
  - "`kubectl scale deployment coredns -n kube-system --replicas=1` becomes `true`: CoreDNS is one process already."
runs:
  - answer: starter
    fails:
      - by-name
      - one-query
    saw:
      by-name:
        - "not printed: curl -sS stock\\S*\\nHostname: stock"
      one-query:
        - "not printed: curl -sS stock\\S*\\nHostname: stock"
  - answer: case without-the-dot
    follows: starter
    fails:
      - one-query
    saw:
      by-name:
        - "curl -sS stock.warehouse.svc.cluster.local Hostname: stock"
      one-query:
        - "curl -sS stock.warehouse.svc.cluster.local Hostname: stock"
        - 4 A IN stock 4 AAAA IN stock
  - answer: reference
    follows: case without-the-dot
    fails: []
    saw:
      by-name:
        - "curl -sS stock.warehouse.svc.cluster.local. Hostname: stock"
      one-query:
        - "curl -sS stock.warehouse.svc.cluster.local. Hostname: stock"
        - 1 A IN stock 1 AAAA IN stock
