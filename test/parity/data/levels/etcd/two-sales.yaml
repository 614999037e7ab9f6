pin: d9885075e9fa052e
digest: e2bb1e8d13b417c3
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - etcd serves its clients without TLS, its messages get no added delay, and etcd-1 leads at first.
  - ETCDCTL_ENDPOINTS names all members, and is unset for a command with `--endpoints`.
  - Another key is written up to revision 16 in place of the API server's objects.
runs:
  - answer: starter
    fails:
      - caught
      - served
    saw:
      caught:
        - "not printed: FAILURE"
      served:
        - 5 in version 3
  - answer: case retries-without-reading
    follows: starter
    fails:
      - served
    saw:
      caught:
        - FAILURE
      served:
        - 5 in version 3
  - answer: reference
    follows: case retries-without-reading
    fails: []
    saw:
      caught:
        - FAILURE
      served:
        - 3 in version 5
