pin: 1b19c8411fd83c9a
digest: fd25e48ced5d499c
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The image whoami is nginx.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - The server outside the cluster is nginx in a namespace behind the router.
  - "Between two answers: ssh worker-1 iptables -t nat -D POSTROUTING -j MASQUERADE || true"
  - The checks enter the Pod's network namespace, because the wrong answer breaks `kubectl exec`, as the level's caveat says.
runs:
  - answer: starter
    fails:
      - out
    saw:
      out:
        - "curl: (28) Connection timed out after 1002 milliseconds [exit 28]"
      within:
        - "Hostname: stock IP: 10.244.1.2 RemoteAddr: 10.244.0.2:46702"
  - answer: case everything
    follows: starter
    fails:
      - within
    saw:
      out:
        - 203.0.113.11
      within:
        - "Hostname: stock IP: 10.244.1.2 RemoteAddr: 192.168.64.3:54774"
  - answer: reference
    follows: case everything
    fails: []
    saw:
      out:
        - 203.0.113.11
      within:
        - "Hostname: stock IP: 10.244.1.2 RemoteAddr: 10.244.0.2:54776"
