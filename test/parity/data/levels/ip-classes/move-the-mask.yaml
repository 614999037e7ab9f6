pin: ba52b06db7b3a6e3
digest: 9d06ded388591424
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The router is told to forward. On a node it inherits that setting, but here it inherits the host's.
runs:
  - answer: starter
    fails:
      - printer
    saw:
      printer:
        - 1 packets transmitted, 0 received, +1 errors, 100% packet loss, time 0ms [exit 1]
      stock:
        - 1 packets transmitted, 1 received, 0% packet loss, time 0ms
  - answer: case class-b
    follows: starter
    fails:
      - stock
    saw:
      printer:
        - 1 packets transmitted, 1 received, 0% packet loss, time 0ms
        - default via 192.168.0.1 dev lan 192.168. … .0/16 dev lan proto kernel scope link src 192.168.0.10 192.168.64.0/24 dev eth0 proto kernel scope link src 192.168.64.3
      stock:
        - 1 packets transmitted, 0 received, 100% packet loss, time 0ms [exit 1]
  - answer: reference
    follows: case class-b
    fails: []
    saw:
      printer:
        - 1 packets transmitted, 1 received, 0% packet loss, time 0ms
        - default via 192.168.0.1 dev lan 192.168. … .0/22 dev lan proto kernel scope link src 192.168.0.10 192.168.64.0/24 dev eth0 proto kernel scope link src 192.168.64.3
      stock:
        - 1 packets transmitted, 1 received, 0% packet loss, time 0ms
