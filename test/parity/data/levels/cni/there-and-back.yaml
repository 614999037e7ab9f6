pin: 1872ad61c9fd8091
digest: e19b2f8e19cf9948
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
runs:
  - answer: starter
    fails:
      - arrives
      - replies
    saw:
      arrives:
        - 10.244.0.2 via 192.168.64.1 dev eth0 src 192.168.64.4 uid 0 cache
      replies:
        - command terminated with exit code 1 1 packets transmitted, 0 packets received, 100% packet loss [exit 1]
  - answer: case one-way
    follows: starter
    fails:
      - replies
    saw:
      arrives:
        - 10.244.0.2 via 192.168.64.3 dev eth0 src 192.168.64.4 uid 0 cache
        - 10.244.0.130 via 192.168.64.3 dev eth0 src 192.168.64.4 uid 0 cache
        - 10.244.0.254 via 192.168.64.3 dev eth0 src 192.168.64.4 uid 0 cache
        - 10.245.0.1 via 192.168.64.1 dev eth0 src 192.168.64.4 uid 0 cache
      replies:
        - command terminated with exit code 1 1 packets transmitted, 0 packets received, 100% packet loss [exit 1]
  - answer: reference
    follows: case one-way
    fails: []
    saw:
      arrives:
        - 10.244.0.2 via 192.168.64.3 dev eth0 src 192.168.64.4 uid 0 cache
        - 10.244.0.130 via 192.168.64.3 dev eth0 src 192.168.64.4 uid 0 cache
        - 10.244.0.254 via 192.168.64.3 dev eth0 src 192.168.64.4 uid 0 cache
        - 10.245.0.1 via 192.168.64.1 dev eth0 src 192.168.64.4 uid 0 cache
      replies:
        - 1 packets transmitted, 1 packets received, 0% packet loss
        - "1 packets transmitted, 1 packets received, 0% packet loss IP 10.244.1.2 > 10.244.0.2: ICMP echo request"
        - 10.244.1.130 via 192.168.64.4 dev eth0 src 192.168.64.3 uid 0 cache
        - 10.244.1.254 via 192.168.64.4 dev eth0 src 192.168.64.3 uid 0 cache
        - 10.245.0.1 via 192.168.64.1 dev eth0 src 192.168.64.3 uid 0 cache
