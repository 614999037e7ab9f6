pin: 2183897b74338625
digest: 111b7b7dd9968b82
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - "Between two answers: kubectl delete pod bakery --now"
  - "Before the checks: settle; sleep 3; kubectl exec bakery -c shop -- sh -c 'echo \"server { return 200 fresh; }\" > /etc/nginx/conf.d/default.conf'; sleep 6"
runs:
  - answer: starter
    fails:
      - sees
      - menu
    saw:
      sees:
        - "pod/bakery spec.shareProcessNamespace: false"
      menu:
        - bakery 2/2 Running 0 10.244.0.2
        - <html> <head><title>404 Not Found</title></head> <body> <center><h1>404 Not Found</h1></center> <hr><center>nginx/1.22.1</center> </body> </html>
  - answer: case hits-pause
    follows: starter
    fails:
      - menu
    saw:
      sees:
        - "pod/bakery spec.shareProcessNamespace: true"
      menu:
        - bakery 2/2 Running 0 10.244.0.3
        - <html> <head><title>404 Not Found</title></head> <body> <center><h1>404 Not Found</h1></center> <hr><center>nginx/1.22.1</center> </body> </html>
  - answer: reference
    follows: case hits-pause
    fails: []
    saw:
      sees:
        - "pod/bakery spec.shareProcessNamespace: true"
      menu:
        - bakery 2/2 Running 0 10.244.0.4
        - fresh
