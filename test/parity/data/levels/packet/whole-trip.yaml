pin: cd9212b108e017e2
digest: 3c71ea8c017c7a53
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The Ingress controller is Traefik, with `strictPrefixMatching`.
  - The cloud's load balancer is a multipath route to the workers.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - The server outside the cluster is nginx in a namespace behind the router.
runs:
  - answer: starter
    fails:
      - shop
      - payments
    saw:
      shop:
        - "curl: (28) Connection timed out after 3011 milliseconds [exit 28]"
      payments:
        - "curl: (28) Connection timed out after 2012 milliseconds [exit 28]"
      no-nat:
        - "[exit 0]"
  - answer: case only-the-tunnel
    follows: starter
    fails:
      - payments
    saw:
      shop:
        - <html> <head><title>504 Gateway Time-out</title></head> <body> <center><h1>504 Gateway Time-out</h1></center> <hr><center>nginx/1.22.1</center> </body> </html>
        - PING 10.244.0.1 (10.244.0.1) 56(84) byte … istics --- 1 packets transmitted, 1 received, 0% packet loss, time 0ms rtt min/avg/max/mdev = 0.604/0.604/0.604/0.000 ms
      payments:
        - <html> <head><title>504 Gateway Time-out</title></head> <body> <center><h1>504 Gateway Time-out</h1></center> <hr><center>nginx/1.22.1</center> </body> </html>
      no-nat:
        - 10.244.1.2
  - answer: reference
    follows: case only-the-tunnel
    fails: []
    saw:
      shop:
        - 203.0.113.11
        - PING 10.244.0.1 (10.244.0.1) 56(84) byte … istics --- 1 packets transmitted, 1 received, 0% packet loss, time 0ms rtt min/avg/max/mdev = 0.156/0.156/0.156/0.000 ms
      payments:
        - 203.0.113.11
      no-nat:
        - 10.244.1.2
