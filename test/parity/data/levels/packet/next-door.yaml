pin: 290499050118a71c
digest: efcefbb03bc47ffd
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The image whoami is nginx.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
runs:
  - answer: starter
    fails:
      - reaches
      - cache
    saw:
      reaches:
        - "not printed: Hostname: cart"
      cache:
        - "not printed: 10\\.244\\.0\\.3 dev eth0 lladdr \\S+"
  - answer: case the-bridge
    follows: starter
    errors:
      - "$ kubectl exec shop -- curl -sS 10.244.0 … d to connect to 10.244.0.1 port 8080 after 6 ms: Couldn't connect to server command terminated with exit code 7 [exit 7]"
    fails:
      - reaches
      - cache
    saw:
      reaches:
        - "not printed: Hostname: cart"
      cache:
        - "not printed: 10\\.244\\.0\\.3 dev eth0 lladdr \\S+"
  - answer: reference
    follows: case the-bridge
    fails: []
    saw:
      reaches:
        - "Hostname: cart"
      cache:
        - 10.244.0.3 dev eth0 lladdr fe:95:fa:22:f0:fb
