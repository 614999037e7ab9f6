pin: 304d035995ac3989
digest: 81606beed41dfbd5
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - crictl is a script that asks containerd.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - "`kubectl taint nodes --all node.kubernetes.io/not-ready-` becomes `await_nodes`: The real controller manager removes this taint itself."
  - "`sleep 2` becomes `sleep 35`: A restarted component waits for its old Lease, as the level's caveat says."
runs:
  - answer: starter
    fails:
      - running
      - served
    saw:
      running:
        - "[exit 0]"
      served:
        - "curl: (7) Failed to connect to 10.96.0.80 port 80 after 0 ms: Couldn't connect to server [exit 7]"
  - answer: case one-turn-each
    follows: starter
    fails:
      - served
    saw:
      running:
        - e2e9a9f72cff5 nginx shop-c5cb49694-b7xpc
      served:
        - "curl: (7) Failed to connect to 10.96.0.80 port 80 after 0 ms: Couldn't connect to server [exit 7]"
  - answer: reference
    fails: []
    saw:
      running:
        - 31d277d7cf65a nginx shop-c5cb49694-f4xmn
      served:
        - Welcome to nginx!
