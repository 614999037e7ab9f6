pin: a25267498cab07cb
digest: f92938037d0a50b1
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
      - replies
    saw:
      replies:
        - "curl: (28) Connection timed out after 1004 milliseconds command terminated with exit code 28 [exit 28]"
  - answer: case other-node
    follows: starter
    fails:
      - replies
    saw:
      replies:
        - "curl: (28) Connection timed out after 1003 milliseconds command terminated with exit code 28 [exit 28]"
  - answer: reference
    follows: case other-node
    fails: []
    saw:
      replies:
        - "Hostname: cart IP: 10.244.0.3 RemoteAddr: 10.244.0.2:42204"
        - "Hostname: cart IP: 10.244.0.3 RemoteAddr: 10.244.0.2:42220"
        - "Hostname: cart IP: 10.244.0.3 RemoteAddr: 10.244.0.2:42236"
