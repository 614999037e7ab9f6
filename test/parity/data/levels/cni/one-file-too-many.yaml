pin: ad45a9806510c3c3
digest: 51640bc0b4f725b9
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - crictl is a script that asks containerd.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
runs:
  - answer: starter
    fails:
      - starts
    saw:
      starts:
        - "pod/web-4 status.phase: Pending"
      unharmed:
        - "[exit 0]"
        - /var/lib/cni/networks/pods/10.244.0.2
        - /var/lib/cni/networks/pods/10.244.0.4
        - /var/lib/cni/networks/pods/10.244.0.5
  - answer: case first-file
    follows: starter
    fails:
      - starts
      - unharmed
    saw:
      starts:
        - "pod/web-4 status.phase: Running"
        - "pod/web-4 spec.nodeName: worker-1"
        - c81e7a300fb2946de6a1d85c03a7e18c5d0c4f1b79d3b60ea45fc2172b8e90fd eth0
      unharmed:
        - 10.244.0.2
  - answer: reference
    fails: []
    saw:
      starts:
        - "pod/web-4 status.phase: Running"
        - "pod/web-4 spec.nodeName: worker-1"
        - f6e63af4ebcc73cdb8cf71cf944ea2a1c7569ec1a432d17ba0feafa901fa91c9 eth0
        - api 1/1 Running 0 10.244.1.2; web-1 1/1 Running 0 10.244.0.2; web-2 1/1 Running 0 10.244.0.4; web-3 1/1 Running 0 10.244.0.5; web-4 1/1 Running 0 10.244.0.3
      unharmed:
        - "[exit 0]"
        - /var/lib/cni/networks/pods/10.244.0.2
        - /var/lib/cni/networks/pods/10.244.0.4
        - /var/lib/cni/networks/pods/10.244.0.5
