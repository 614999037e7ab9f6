pin: db53541b0a2c8ee2
digest: f1577536e54da191
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - etcd serves its clients without TLS, its messages get no added delay, and etcd-1 leads at first.
runs:
  - answer: starter
    fails:
      - fewest
      - write
    saw:
      fewest:
        - etcd-1 etcd-2 etcd-3 etcd-4 etcd-5
      write:
        - "not printed: put teapots 4\\nOK"
  - answer: case stops-three
    follows: starter
    errors:
      - '$ etcdctl put teapots 4 {"level":"warn", … "error":"rpc error: code = DeadlineExceeded desc = context deadline exceeded"} Error: context deadline exceeded [exit 1]'
    fails:
      - fewest
      - write
    saw:
      fewest:
        - etcd-1 etcd-2
      write:
        - "not printed: put teapots 4\\nOK"
  - answer: reference
    fails: []
    saw:
      fewest:
        - etcd-1 etcd-2 etcd-3
      write:
        - put teapots 4 OK
        - 4 in version 2
