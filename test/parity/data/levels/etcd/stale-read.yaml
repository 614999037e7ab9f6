pin: 83da1de674212b19
digest: 3557397cecf79bda
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - etcd serves its clients without TLS, its messages get no added delay, and etcd-1 leads at first.
  - ETCDCTL_ENDPOINTS names all members, and is unset for a command with `--endpoints`.
runs:
  - answer: starter
    fails:
      - cut
      - write
      - stale
    saw:
      cut:
        - "etcd-3:2379 is healthy: successfully committed proposal: took = 59.987925ms"
      write:
        - 5 in version 1
      stale:
        - "not printed: etcd-3:2379.*\\nteapots\\n5"
  - answer: case normal-read
    follows: starter
    errors:
      - '$ etcdctl get teapots --endpoints=etcd-3 … "error":"rpc error: code = DeadlineExceeded desc = context deadline exceeded"} Error: context deadline exceeded [exit 1]'
    fails:
      - stale
    saw:
      cut:
        - '{"level":"warn","ts":"2027-01-10T10:03:3 … dline exceeded"} etcd-3:2379 is unhealthy: failed to commit proposal: context deadline exceeded Error: unhealthy cluster'
      write:
        - 4 in version 2
      stale:
        - "not printed: etcd-3:2379.*\\nteapots\\n5"
  - answer: reference
    fails: []
    saw:
      cut:
        - '{"level":"warn","ts":"2027-01-10T10:03:5 … nhealthy: failed to commit proposal: rpc error: code = Unknown desc = context deadline exceeded Error: unhealthy cluster'
      write:
        - 4 in version 2
      stale:
        - etcd-3:2379 --consistency=s teapots 5
