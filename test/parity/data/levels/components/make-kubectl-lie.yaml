pin: 12cc8c3dbbd23827
digest: 77c24c94b45ef799
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - The checks wait 5 s.
runs:
  - answer: starter
    fails:
      - lie
    saw:
      lie:
        - shop-c5cb49694-9j4cn 1/1 Running 0 16s
        - "2"
  - answer: case only-crashes
    follows: starter
    fails:
      - lie
    saw:
      lie:
        - shop-c5cb49694-9j4cn 1/1 Running 1 (7s ago) 23s
        - "2"
  - answer: reference
    follows: case only-crashes
    fails: []
    saw:
      lie:
        - shop-c5cb49694-9j4cn 1/1 Running 1 (14s ago) 30s
        - 0 [exit 1]
        - "curl: (7) Failed to connect to 10.96.0.80 port 80 after 0 ms: Couldn't connect to server [exit 7]"
