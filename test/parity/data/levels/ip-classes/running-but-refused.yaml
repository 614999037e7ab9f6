pin: 0dcb71ca687cf416
digest: 9ba78f314e45207e
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
runs:
  - answer: starter
    fails:
      - clients
    saw:
      clients:
        - "[exit 1]"
      sidecar:
        - "[exit 0]"
  - answer: case localhost
    follows: starter
    fails:
      - clients
      - sidecar
    saw:
      clients:
        - "[exit 1]"
      sidecar:
        - command terminated with exit code 1 [exit 1]
  - answer: reference
    follows: case localhost
    fails: []
    saw:
      clients:
        - "[exit 0]"
      sidecar:
        - "[exit 0]"
