pin: 0aa1031641181d60
digest: 559d582bc3dcf688
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - The server outside the cluster is nginx in a namespace behind the router.
runs:
  - answer: starter
    fails:
      - public
    saw:
      public:
        - Connection to 172.32.0.9 443 port [tcp/*] succeeded!
      private:
        - Connection to 10.160.0.80 5432 port [tcp/*] succeeded!
        - Connection to 172.29.0.9 22 port [tcp/*] succeeded!
        - Connection to 192.168.3.9 631 port [tcp/*] succeeded!
  - answer: case all-of-172
    follows: starter
    fails:
      - public
    saw:
      public:
        - Connection to 172.32.0.9 443 port [tcp/*] succeeded!
      private:
        - Connection to 10.160.0.80 5432 port [tcp/*] succeeded!
        - Connection to 172.29.0.9 22 port [tcp/*] succeeded!
        - Connection to 192.168.3.9 631 port [tcp/*] succeeded!
  - answer: reference
    follows: case all-of-172
    fails: []
    saw:
      public:
        - "nc: connect to 172.32.0.9 port 443 (tcp) failed: Network is unreachable command terminated with exit code 1 [exit 1]"
      private:
        - Connection to 10.160.0.80 5432 port [tcp/*] succeeded!
        - Connection to 172.29.0.9 22 port [tcp/*] succeeded!
        - Connection to 192.168.3.9 631 port [tcp/*] succeeded!
