pin: 922aac7740b5efa9
digest: b50e357aac7e7290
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
      - replies
      - starts
    saw:
      replies:
        - command terminated with exit code 1 1 packets transmitted, 0 packets received, 100% packet loss [exit 1]
      starts:
        - /var/lib/cni/networks/pods/10.244.0.2:4a01355dc093dc03936176d4168bc16846b7f5ce4002ba0a37ac3643286058cd
        - /var/lib/cni/networks/pods/10.244.0.3:a078bd08aaa6e87077cc28d3f234edbc8ca5d790e1cb93127db2b03853fe6d7f
        - /var/lib/cni/networks/pods/10.244.0.5:1c2c37a425cbe7e175692b4971cdffe54a6c1e1bdf1bce3b6e092f5e09e77cef
        - "pod/web-4 status.phase: Pending"
  - answer: case only-the-route
    follows: starter
    fails:
      - starts
    saw:
      replies:
        - 1 packets transmitted, 1 packets received, 0% packet loss
        - 10.245.0.1 via 192.168.64.1 dev eth0 src 192.168.64.7 uid 0 cache
        - 10.245.0.1 via 192.168.64.1 dev eth0 src 192.168.64.4 uid 0 cache
        - "[exit 0]"
      starts:
        - /var/lib/cni/networks/pods/10.244.0.2:4a01355dc093dc03936176d4168bc16846b7f5ce4002ba0a37ac3643286058cd
        - /var/lib/cni/networks/pods/10.244.0.3:a078bd08aaa6e87077cc28d3f234edbc8ca5d790e1cb93127db2b03853fe6d7f
        - /var/lib/cni/networks/pods/10.244.0.5:1c2c37a425cbe7e175692b4971cdffe54a6c1e1bdf1bce3b6e092f5e09e77cef
        - "pod/web-4 status.phase: Pending"
  - answer: reference
    follows: case only-the-route
    fails: []
    saw:
      replies:
        - 1 packets transmitted, 1 packets received, 0% packet loss
        - 10.245.0.1 via 192.168.64.1 dev eth0 src 192.168.64.7 uid 0 cache
        - 10.245.0.1 via 192.168.64.1 dev eth0 src 192.168.64.4 uid 0 cache
        - "PING 10.244.0.4 (10.244.0.4): 56 data by … g statistics --- 1 packets transmitted, 1 packets received, 0% packet loss round-trip min/avg/max = 0.332/0.332/0.332 ms"
      starts:
        - /var/lib/cni/networks/pods/10.244.0.2:4a01355dc093dc03936176d4168bc16846b7f5ce4002ba0a37ac3643286058cd
        - /var/lib/cni/networks/pods/10.244.0.3:a078bd08aaa6e87077cc28d3f234edbc8ca5d790e1cb93127db2b03853fe6d7f
        - /var/lib/cni/networks/pods/10.244.0.5:1c2c37a425cbe7e175692b4971cdffe54a6c1e1bdf1bce3b6e092f5e09e77cef
        - "pod/web-4 status.phase: Running"
        - "pod/web-4 spec.nodeName: worker-1"
        - "[exit 0]"
