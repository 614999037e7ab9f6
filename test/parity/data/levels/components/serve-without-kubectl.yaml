pin: 2c4a99a2e03780a3
digest: 221d4b1b2bf0afd3
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
runs:
  - answer: starter
    fails:
      - stopped
      - responds
    saw:
      stopped:
        - shop-c5cb49694-59gbf 1/1 Running 0 19s
      responds:
        - "not printed: HTTP/1.1 200 OK"
  - answer: case stops-a-unit
    follows: starter
    fails:
      - stopped
      - responds
    saw:
      stopped:
        - shop-c5cb49694-59gbf 1/1 Running 0 26s
      responds:
        - "not printed: HTTP/1.1 200 OK"
  - answer: reference
    follows: case stops-a-unit
    fails: []
    saw:
      stopped:
        - The connection to the server 192.168.64.2:6443 was refused - did you specify the right host or port?
      responds:
        - HTTP/1.1 200 OK
        - Welcome to nginx!
