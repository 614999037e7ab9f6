pin: 8301b8470400c0ba
digest: 5a6370c9b977722b
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - etcdutl is etcdctl 3.4.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - "Before the checks: pause 5; ! runs etcd || await 'kubectl get deployment shop' 120"
runs:
  - answer: starter
    fails:
      - responds
      - data
      - state
    saw:
      responds:
        - "not printed: HTTP/1.1 200 OK"
      data:
        - "ls: cannot access '/var/lib/etcd/member/snap/db': No such file or directory [exit 2]"
      state:
        - "Unable to connect to the server: context deadline exceeded [exit 1]"
  - answer: case default-directory
    follows: starter
    fails:
      - data
      - state
    saw:
      responds:
        - HTTP/1.1 200 OK
      data:
        - "ls: cannot access '/var/lib/etcd/member/snap/db': No such file or directory [exit 2]"
      state:
        - "Unable to connect to the server: context deadline exceeded (Client.Timeout exceeded while awaiting headers) [exit 1]"
  - answer: reference
    follows: case default-directory
    fails: []
    saw:
      responds:
        - HTTP/1.1 200 OK
      data:
        - /var/lib/etcd/member/snap/db
      state:
        - shop 1/1 1 1 2m7s
        - Welcome to nginx!
