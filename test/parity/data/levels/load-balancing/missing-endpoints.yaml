pin: 6151f9751e2cf15d
digest: cf87d968accf5aa5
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
      - slice
      - cause
      - reaches-all
    saw:
      slice:
        - "not printed: shop-\\w+ +IPv4 .*"
      cause:
        - "not printed: Selector: .*version=v1"
      reaches-all:
        - 24 shop-1
  - answer: case stops-at-the-slice
    follows: starter
    fails:
      - cause
      - reaches-all
    saw:
      slice:
        - shop-v6dvc IPv4 8080 10.244.0.3 22s
      cause:
        - "not printed: Selector: .*version=v1"
      reaches-all:
        - 24 shop-1
  - answer: reference
    follows: case stops-at-the-slice
    fails: []
    saw:
      slice:
        - shop-v6dvc IPv4 8080 10.244.0.3 28s
      cause:
        - "Selector: app=shop,version=v1"
        - app=shop,version=v2
      reaches-all:
        - 7 shop-1 9 shop-2 8 shop-3
