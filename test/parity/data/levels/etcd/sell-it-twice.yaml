pin: e2daebe6e7686c87
digest: a537691a61df5592
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - etcd serves its clients without TLS, its messages get no added delay, and etcd-1 leads at first.
  - ETCDCTL_ENDPOINTS names all members, and is unset for a command with `--endpoints`.
runs:
  - answer: starter
    fails:
      - twice
    saw:
      twice:
        - "not printed: teapots\\n5\\n.*\\nteapots\\n5\\n.*\\nOK\\n.*\\nOK"
  - answer: case takes-turns
    follows: starter
    fails:
      - twice
    saw:
      twice:
        - "not printed: teapots\\n5\\n.*\\nteapots\\n5\\n.*\\nOK\\n.*\\nOK"
  - answer: reference
    fails: []
    saw:
      twice:
        - teapots 5 $ etcdctl get teapots --endpoi … d-2:2379 teapots 5 $ etcdctl put teapots 4 --endpoints=etcd-1:2379 OK $ etcdctl put teapots 4 --endpoints=etcd-2:2379 OK
        - 4 in version 3
