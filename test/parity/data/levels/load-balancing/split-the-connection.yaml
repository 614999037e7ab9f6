pin: 469c10f9e28775a9
digest: 27a0ab5ba069eb93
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
      - fits
    saw:
      served:
        - 12 shop-66f976999d-s9pcm
      fits:
        - 12 shop-66f976999d-rflb2
  - answer: case layer-4
    follows: starter
    fails:
      - fits
    saw:
      served:
        - 12 shop-66f976999d-s9pcm
      fits:
        - 12 shop-66f976999d-s9pcm
  - answer: reference
    follows: case layer-4
    fails: []
    saw:
      served:
        - 2 shop-66f976999d-k5sjs 6 shop-66f976999d-rflb2 4 shop-66f976999d-s9pcm
      fits:
        - 7 shop-66f976999d-k5sjs 1 shop-66f976999d-rflb2 4 shop-66f976999d-s9pcm
