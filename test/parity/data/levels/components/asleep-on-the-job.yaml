pin: cb4f47a9ff72b0de
digest: 2a197730147ff29b
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - "Between two answers: ssh control-plane 'mv /etc/kubernetes/manifests/kube-scheduler.yaml /root || true'"
  - The checks wait 25 s.
runs:
  - answer: starter
    fails:
      - manifest
      - served
    saw:
      manifest:
        - "ls: cannot access '/etc/kubernetes/manifests/kube-scheduler.yaml': No such file or directory [exit 2]"
      served:
        - "curl: (7) Failed to connect to 10.96.0.80 port 80 after 0 ms: Couldn't connect to server [exit 7]"
  - answer: case only-the-manifest
    follows: starter
    fails:
      - served
    saw:
      manifest:
        - /etc/kubernetes/manifests/kube-scheduler.yaml
      served:
        - "curl: (7) Failed to connect to 10.96.0.80 port 80 after 0 ms: Couldn't connect to server [exit 7]"
  - answer: reference
    follows: case only-the-manifest
    fails: []
    saw:
      manifest:
        - /etc/kubernetes/manifests/kube-scheduler.yaml
      served:
        - Welcome to nginx!
