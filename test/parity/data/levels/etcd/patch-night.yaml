pin: 91d58894c17a18ab
digest: d5e26594d99718d0
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - etcd serves its clients without TLS, its messages get no added delay, and etcd-1 leads at first.
  - The set-up first waits, because etcd adds a member only after 5 s of healthy connections.
runs:
  - answer: starter
    fails:
      - spare
      - stopped
      - sold
    saw:
      spare:
        - etcd-1 etcd-2 etcd-3 unstarted
      stopped:
        - etcd-1 etcd-2 etcd-3 unstarted
      sold:
        - "not printed: put teapots 0\\nOK"
  - answer: case stops-at-once
    follows: starter
    errors:
      - '$ etcdctl put teapots 0 {"level":"warn", … "error":"rpc error: code = DeadlineExceeded desc = context deadline exceeded"} Error: context deadline exceeded [exit 1]'
    fails:
      - spare
      - stopped
      - sold
    saw:
      spare:
        - etcd-1 etcd-2 etcd-3 unstarted
      stopped:
        - etcd-1 etcd-2 etcd-3 unstarted
      sold:
        - "not printed: put teapots 0\\nOK"
  - answer: reference
    fails: []
    saw:
      spare:
        - etcd-1 etcd-2 etcd-3
      stopped:
        - etcd-1 etcd-2 etcd-3
        - etcd-1 etcd-3
      sold:
        - put teapots 0 OK
