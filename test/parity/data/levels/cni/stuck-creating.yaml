pin: fc524d051ced2ebc
digest: ec0d0dcdb107bc3d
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
      - cause
      - starts
    saw:
      cause:
        - "not printed: find plugin \\W+calico"
      starts:
        - "pod/web-3 status.phase: Pending"
  - answer: case only-looks
    follows: starter
    fails:
      - starts
    saw:
      cause:
        - find plugin "calico
      starts:
        - "pod/web-3 status.phase: Pending"
  - answer: reference
    follows: case only-looks
    fails: []
    saw:
      cause:
        - find plugin "calico
      starts:
        - "pod/web-3 status.phase: Running"
        - "pod/web-3 spec.nodeName: worker-1"
        - 1 packets transmitted, 1 packets received, 0% packet loss
        - new-on-worker-1 1/1 Running 0 10.244.0.5
