pin: d451d7b5d5cdaab7
digest: cd7aaa6f0576a5b7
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
  - answer: case at-the-server
    follows: starter
    fails:
      - replies
    saw:
      replies:
        - "curl: (28) Connection timed out after 1000 milliseconds command terminated with exit code 28 [exit 28]"
  - answer: reference
    follows: case at-the-server
    fails: []
    saw:
      replies:
        - "Hostname: stock IP: 10.244.1.2 RemoteAddr: 10.244.0.2:44696"
