pin: 9ab42e08872ee8a5
digest: c065196a6e023249
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - crictl is a script that asks containerd.
  - The checks wait 20 s.
runs:
  - answer: starter
    fails:
      - holder
      - address
    saw:
      holder:
        - "not printed: net .*pause"
      address:
        - 10.244.0.2, then 10.244.0.2
  - answer: case only-restarts
    follows: starter
    fails:
      - holder
      - address
    saw:
      holder:
        - "not printed: net .*pause"
      address:
        - 10.244.0.2, then 10.244.0.2
  - answer: reference
    follows: case only-restarts
    fails: []
    saw:
      holder:
        - net 6 301 root /bin/sh /bin/pause
      address:
        - 10.244.0.2, then 10.244.0.3
        - the same Pod
