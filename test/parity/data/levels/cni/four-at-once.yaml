pin: 490f5b71a818b060
digest: e55ef34959346b3c
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
runs:
  - answer: starter
    fails:
      - addresses
      - replies
    saw:
      addresses:
        - api 1/1 Running 0 10.244.1.2; web-1 0/1  … <none>; web-2 0/1 ContainerCreating 0 <none>; web-3 0/1 ContainerCreating 0 <none>; web-4 0/1 ContainerCreating 0 <none>
      replies:
        - default via 192.168.64.1 dev eth0 10.244.1.0/24 via 192.168.64.4 dev eth0 192.168.64.0/24 dev eth0 proto kernel scope link src 192.168.64.3
        - "ping: bad address '' command terminated with exit code 1 [exit 1]"
  - answer: case other-node
    fails:
      - addresses
      - replies
    saw:
      addresses:
        - api 1/1 Running 0 10.244.1.2; web-1 1/1 Running 0 10.244.1.2; web-2 1/1 Running 0 10.244.1.3; web-3 1/1 Running 0 10.244.1.4; web-4 1/1 Running 0 10.244.1.5
      replies:
        - default via 192.168.64.1 dev eth0 10.244 … 1.0/24 dev cni0 proto kernel scope link src 10.244.1.1 192.168.64.0/24 dev eth0 proto kernel scope link src 192.168.64.3
        - 1 packets transmitted, 1 packets received, 0% packet loss
        - command terminated with exit code 1 1 packets transmitted, 0 packets received, 100% packet loss [exit 1]
  - answer: reference
    fails: []
    saw:
      addresses:
        - api 1/1 Running 0 10.244.1.2; web-1 1/1 Running 0 10.244.0.2; web-2 1/1 Running 0 10.244.0.3; web-3 1/1 Running 0 10.244.0.4; web-4 1/1 Running 0 10.244.0.5
        - "1: lo inet 127.0.0.1/8 scope host lo\\ va … h0 inet6 fe80::88f3:4eff:fe27:fdf5/64 scope link \\ valid_lft forever preferred_lft forever null null null null null null"
      replies:
        - default via 192.168.64.1 dev eth0 10.244 … src 10.244.0.1 10.244.1.0/24 via 192.168.64.4 dev eth0 192.168.64.0/24 dev eth0 proto kernel scope link src 192.168.64.3
        - 1 packets transmitted, 1 packets received, 0% packet loss
