pin: cf800c4da3fc1e82
digest: 7d5fb50ab2b6dae1
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The Ingress controller is Traefik, with `strictPrefixMatching`.
  - The cloud's load balancer is a multipath route to the workers.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - "Between two answers: ssh worker-1 'ip link set eth0 up; ip route add default via 192.168.64.1; ip route add 10.244.1.0/24 via 192.168.64.4'"
  - The checks wait 8 s.
  - "`sleep 60` becomes `sleep 8`: This load balancer checks the nodes every few seconds."
runs:
  - answer: starter
    fails:
      - node-port
      - host
      - balancer
    saw:
      node-port:
        - "[exit 0]"
      host:
        - "curl: (7) Failed to connect to 192.168.64.4 port 80 after 0 ms: Couldn't connect to server [exit 7]"
      balancer:
        - "curl: (28) Connection timed out after 1006 milliseconds [exit 28]"
  - answer: case node-port
    follows: starter
    fails:
      - balancer
    saw:
      node-port:
        - reached reached
      host:
        - Welcome to nginx!
      balancer:
        - "curl: (28) Connection timed out after 1014 milliseconds [exit 28]"
  - answer: reference
    follows: case node-port
    fails: []
    saw:
      node-port:
        - reached reached reached
      host:
        - Welcome to nginx!
      balancer:
        - 'HTTP/1.1 200 OK Accept-Ranges: bytes Con … 027 09:37:29 GMT Etag: "6b434804-12" Last-Modified: Sun, 10 Jan 2027 08:57:40 GMT Server: nginx/1.22.1 Welcome to nginx!'
