pin: 6e366d9f7ff3e471
digest: 6e01bb479ea40a34
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - "Before the checks: settle; kubectl -n kube-system rollout status daemonset/kube-proxy --timeout=20s; sleep 5"
  - "`kube-proxy:v1.63.2` becomes `missing:v1.63.2`: This registry has every tag of kube-proxy."
runs:
  - answer: starter
    fails:
      - served
    saw:
      served:
        - "curl: (28) Connection timed out after 2000 milliseconds [exit 28]"
  - answer: case deletes-the-pod
    follows: starter
    fails:
      - served
    saw:
      served:
        - "curl: (28) Connection timed out after 2000 milliseconds [exit 28]"
  - answer: reference
    follows: case deletes-the-pod
    fails: []
    saw:
      served:
        - Welcome to nginx!
