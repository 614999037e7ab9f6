pin: 5337ab89e834f87f
digest: ce532c4b49fd53d3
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
      - released
      - served
      - fits
    saw:
      released:
        - gcr.io/google-samples/hello-app:1.0
      served:
        - "Version: 1.0 Hostname: shop-5d8848d844-6rp9z"
      fits:
        - 9 shop-5d8848d844-6rp9z 9 shop-5d8848d844-tppnb
  - answer: case only-releases
    follows: starter
    fails:
      - served
      - fits
    saw:
      released:
        - gcr.io/google-samples/hello-app:2.0
      served:
        - "curl: (28) Operation timed out after 5001 milliseconds with 0 bytes received command terminated with exit code 28 [exit 28]"
      fits:
        - 1 failed
  - answer: reference
    follows: case only-releases
    fails: []
    saw:
      released:
        - gcr.io/google-samples/hello-app:2.0
      served:
        - "Version: 2.0 Hostname: shop-fd6f6748f-hx9hv"
      fits:
        - 6 shop-fd6f6748f-crnhw 6 shop-fd6f6748f-hx9hv 6 shop-fd6f6748f-j6ggf
