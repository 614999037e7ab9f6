pin: 4e85ce97027e1bb4
digest: e30315e06d46b661
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The images hello-app and http-echo are test/parity/verdicts/web-app.ts on Node.js.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
runs:
  - answer: starter
    fails:
      - overloads
    saw:
      overloads:
        - 4 shop-66f976999d-7lfrh 2 shop-66f976999d-dmsgs 6 shop-66f976999d-z5qkj
  - answer: case more-connections
    follows: starter
    fails:
      - overloads
    saw:
      overloads:
        - 4 shop-66f976999d-7lfrh 5 shop-66f976999d-dmsgs 3 shop-66f976999d-z5qkj
  - answer: reference
    follows: case more-connections
    fails: []
    saw:
      overloads:
        - 12 shop-66f976999d-7lfrh
