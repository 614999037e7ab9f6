pin: 7978b36ed8c07de3
digest: c813b08207c526f2
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The images hello-app and http-echo are test/parity/verdicts/web-app.ts on Node.js.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - The checks wait 2 s.
runs:
  - answer: starter
    fails:
      - takes-turns
    saw:
      served:
        - 5 shop-7fb4b49d5c-84gvg 4 shop-7fb4b49d5c-mg7f7 3 shop-7fb4b49d5c-msrc8
      takes-turns:
        - 3 shop-7fb4b49d5c-84gvg 6 shop-7fb4b49d5c-mg7f7 9 shop-7fb4b49d5c-msrc8
  - answer: case only-headless
    follows: starter
    fails:
      - served
      - takes-turns
    saw:
      served:
        - 1 failed
      takes-turns:
        - 1 failed
  - answer: reference
    follows: case only-headless
    fails: []
    saw:
      served:
        - 4 shop-7fb4b49d5c-84gvg 4 shop-7fb4b49d5c-mg7f7 4 shop-7fb4b49d5c-msrc8
      takes-turns:
        - 6 shop-7fb4b49d5c-84gvg 6 shop-7fb4b49d5c-mg7f7 6 shop-7fb4b49d5c-msrc8
