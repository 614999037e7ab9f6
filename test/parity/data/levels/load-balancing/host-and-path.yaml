pin: 2a32c95a34babf9c
digest: 9839cbffd2898298
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The Ingress controller is Traefik, with `strictPrefixMatching`.
  - The images hello-app and http-echo are test/parity/verdicts/web-app.ts on Node.js.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - The checks wait 4 s.
runs:
  - answer: starter
    fails:
      - by-path
      - by-host
    saw:
      by-path:
        - "Version: 1.0 Hostname: gifts"
      by-host:
        - 404 page not found
  - answer: case only-prefix
    follows: starter
    fails:
      - by-host
    saw:
      by-path:
        - "Version: 1.0 Hostname: gifts"
        - "Version: 1.0 Hostname: bar"
      by-host:
        - 404 page not found
  - answer: reference
    follows: case only-prefix
    fails: []
    saw:
      by-path:
        - "Version: 1.0 Hostname: gifts"
        - "Version: 1.0 Hostname: bar"
      by-host:
        - "Version: 1.0 Hostname: cafe"
        - 404 page not found
