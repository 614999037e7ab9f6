pin: 1494eea9bf493bb3
digest: f32e4a41fcd13c1b
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - "`veth9b2c5659` becomes `$veth`: The name is random."
runs:
  - answer: starter
    fails:
      - arrives
      - replies
    saw:
      arrives:
        - "[exit 0]"
      replies:
        - command terminated with exit code 1 1 packets transmitted, 0 packets received, 100% packet loss [exit 1]
  - answer: case only-the-cable
    follows: starter
    fails:
      - arrives
      - replies
    saw:
      arrives:
        - "4: vethf928152d@if2: <BROADCAST,MULTICAS … ULT group default link/ether 2a:a5:a4:8b:74:72 brd ff:ff:ff:ff:ff:ff link-netns cni-b8751d3c-3f84-f266-c349-04261396672d"
        - "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536  … @if4: <BROADCAST,MULTICAST,UP,LOWER_UP,M-DOWN> mtu 1500 qdisc noqueue link/ether 36:9d:94:5c:cb:2b brd ff:ff:ff:ff:ff:ff"
      replies:
        - command terminated with exit code 1 1 packets transmitted, 0 packets received, 100% packet loss [exit 1]
  - answer: reference
    follows: case only-the-cable
    fails: []
    saw:
      arrives:
        - "4: vethf928152d@if2: <BROADCAST,MULTICAS … ULT group default link/ether 2a:a5:a4:8b:74:72 brd ff:ff:ff:ff:ff:ff link-netns cni-b8751d3c-3f84-f266-c349-04261396672d"
        - "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536  … her 36:9d:94:5c:cb:2b brd ff:ff:ff:ff:ff:ff inet 10.244.0.2/24 scope global eth0 valid_lft forever preferred_lft forever"
      replies:
        - 1 packets transmitted, 1 packets received, 0% packet loss
        - 198.51.100.7 via 10.244.0.1 dev eth0 src 10.244.0.2
