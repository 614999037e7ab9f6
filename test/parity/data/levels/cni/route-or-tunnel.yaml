pin: "4637622379762861"
digest: 9717d960c0b6dd62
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
      - near
      - far
    saw:
      near:
        - command terminated with exit code 1 1 packets transmitted, 0 packets received, 100% packet loss [exit 1]
      far:
        - command terminated with exit code 1 1 packets transmitted, 0 packets received, 100% packet loss [exit 1]
      no-nat:
        - "[exit 0]"
  - answer: case routes-for-both
    follows: starter
    errors:
      - "$ ssh worker-2 ip route replace 10.244.2.0/24 via 192.168.70.3 Error: Nexthop has invalid gateway. [exit 2]"
    fails:
      - far
    saw:
      near:
        - 1 packets transmitted, 1 packets received, 0% packet loss
        - "1 packets transmitted, 1 packets received, 0% packet loss IP 10.244.1.2 > 10.244.0.2: ICMP echo request"
        - 10.244.0.2 via 192.168.64.3 dev eth0 src … a 192.168.64.3 dev eth0 src 192.168.64.4 uid 0 cache 10.244.0.254 via 192.168.64.3 dev eth0 src 192.168.64.4 uid 0 cache
        - 10.245.0.1 via 192.168.64.1 dev eth0 src 192.168.64.4 uid 0 cache
      far:
        - command terminated with exit code 1 1 packets transmitted, 0 packets received, 100% packet loss [exit 1]
      no-nat:
        - "IP 10.244.1.2 > 10.244.0.2: ICMP echo request"
        - "[exit 0]"
  - answer: reference
    follows: case routes-for-both
    fails: []
    saw:
      near:
        - 1 packets transmitted, 1 packets received, 0% packet loss
        - "1 packets transmitted, 1 packets received, 0% packet loss IP 10.244.1.2 > 10.244.0.2: ICMP echo request"
        - 10.244.0.2 via 192.168.64.3 dev eth0 src … a 192.168.64.3 dev eth0 src 192.168.64.4 uid 0 cache 10.244.0.254 via 192.168.64.3 dev eth0 src 192.168.64.4 uid 0 cache
        - 10.245.0.1 via 192.168.64.1 dev eth0 src 192.168.64.4 uid 0 cache
      far:
        - 1 packets transmitted, 1 packets received, 0% packet loss
        - 10.244.2.2 via 10.244.2.0 dev flannel.1  … 10.244.2.0 dev flannel.1 src 10.244.1.0 uid 0 cache 10.244.2.254 via 10.244.2.0 dev flannel.1 src 10.244.1.0 uid 0 cache
        - 10.245.0.1 via 192.168.64.1 dev eth0 src 192.168.64.4 uid 0 cache
      no-nat:
        - "IP 10.244.1.2 > 10.244.0.2: ICMP echo request"
        - "IP 10.244.1.2 > 10.244.2.2: ICMP echo request"
