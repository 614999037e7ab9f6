pin: b97833b560d19768
digest: 5b42708388f90d11
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The bakery's scripts run on Debian's BusyBox, with `timeout` in place of `wget -T`.
runs:
  - answer: starter
    fails:
      - cause
      - cake
    saw:
      cause:
        - "not printed: \\d Insufficient cpu"
      cake:
        - bakery 0/1 1 0 shop,baker
        - bakery-5948fb677b-5fm6d 0/2 Pending 0 <none>
  - answer: case reads-the-log
    follows: starter
    fails:
      - cause
      - cake
    saw:
      cause:
        - "not printed: \\d Insufficient cpu"
      cake:
        - bakery 0/1 1 0 shop,baker
        - bakery-5948fb677b-5fm6d 0/2 Pending 0 <none>
  - answer: reference
    follows: case reads-the-log
    fails: []
    saw:
      cause:
        - 2 Insufficient cpu
      cake:
        - bakery 1/1 1 1 shop,baker
        - bakery-58b4f5d896-kgqn4 2/2 Running 0 10.244.1.2
        - fresh
