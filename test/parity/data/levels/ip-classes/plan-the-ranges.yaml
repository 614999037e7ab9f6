pin: af4da2033f2e4b46
digest: 880a6b4da5e5baa1
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - The server outside the cluster is nginx in a namespace behind the router.
  - The checks `size` and `services` are arithmetic on the file, and are not observed.
runs:
  - answer: starter
    fails:
      - pods
    saw:
      pods:
        - "nc: connect to 10.244.0.80 port 5432 (tcp) timed out: Operation now in progress command terminated with exit code 1 [exit 1]"
  - answer: case past-the-private-block
    follows: starter
    fails:
      - pods
    saw:
      pods:
        - Connection to 10.244.0.80 5432 port [tcp/*] succeeded!
        - "nc: connect to 172.32.0.9 port 443 (tcp) timed out: Operation now in progress command terminated with exit code 1 [exit 1]"
  - answer: reference
    follows: case past-the-private-block
    fails: []
    saw:
      pods:
        - Connection to 10.244.0.80 5432 port [tcp/*] succeeded!
        - Connection to 172.32.0.9 443 port [tcp/*] succeeded!
        - Connection to 192.168.0.9 631 port [tcp/*] succeeded!
