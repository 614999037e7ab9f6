pin: 494944a4130a0def
digest: 032279a2af41c61a
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - etcd serves its clients without TLS, its messages get no added delay, and etcd-1 leads at first.
runs:
  - answer: starter
    fails:
      - sites
      - blackout
    saw:
      sites:
        - etcd-1 etcd-2 etcd-3 etcd-4 etcd-5
      blackout:
        - etcd-1 etcd-2 etcd-3 etcd-4 etcd-5
  - answer: case blacks-out-east
    follows: starter
    fails:
      - sites
      - blackout
    saw:
      sites:
        - etcd-1 etcd-2 etcd-3 etcd-4 etcd-5
      blackout:
        - etcd-4 etcd-5
        - "not printed: put teapots 4\\nOK"
  - answer: reference
    fails: []
    saw:
      sites:
        - etcd-1 etcd-4 etcd-5
      blackout:
        - etcd-4 etcd-5
        - put teapots 4 OK
