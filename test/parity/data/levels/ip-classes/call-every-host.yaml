pin: 482883f40bc99666
digest: f77e3e0a4ad60b5c
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - "`dhcpcd -1 eth0` becomes `dhcpcd -1 eth0; rm -f /var/lib/dhcpcd/eth0.lease`: The hosts share a file system, so each would ask for the previous one's lease."
  - "`169.254.14.211` becomes `$(ssh checkout ping -c 2 224.0.0.1 | grep -m 1 -oP 'from \\K169[\\d.]+')`: dhcpcd picks the address at random, so the answer uses the one that replies."
runs:
  - answer: starter
    fails:
      - found
      - reachable
    saw:
      found:
        - "not printed: from 169\\.254\\.[\\d.]+"
      reachable:
        - 1 packets transmitted, 0 received, 100% packet loss, time 0ms [exit 1]
  - answer: case only-the-subnet
    follows: starter
    fails:
      - found
      - reachable
    saw:
      found:
        - "not printed: from 169\\.254\\.[\\d.]+"
      reachable:
        - 1 packets transmitted, 0 received, 100% packet loss, time 0ms [exit 1]
  - answer: reference
    follows: case only-the-subnet
    fails: []
    saw:
      found:
        - from 169.254.9.26
      reachable:
        - 1 packets transmitted, 1 received, 0% packet loss, time 0ms
