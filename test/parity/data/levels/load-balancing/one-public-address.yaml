pin: b78b6f9a0437cab8
digest: 5b53424bde135806
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The cloud's load balancer is a multipath route to the workers.
  - The images hello-app and http-echo are test/parity/verdicts/web-app.ts on Node.js.
  - "Between two answers: kubectl delete -f sites.yaml"
  - The checks wait 8 s.
runs:
  - answer: starter
    fails:
      - node-port
      - balancer
    saw:
      node-port:
        - "curl: (7) Failed to connect to 192.168.64.3 port 30080 after 0 ms: Couldn't connect to server [exit 7]"
      balancer:
        - "curl: (28) Connection timed out after 2001 milliseconds [exit 28]"
  - answer: case any-node-port
    follows: starter
    fails:
      - node-port
    saw:
      node-port:
        - "curl: (7) Failed to connect to 192.168.64.3 port 30080 after 0 ms: Couldn't connect to server [exit 7]"
      balancer:
        - "Version: 1.0 Hostname: gifts"
  - answer: reference
    follows: case any-node-port
    fails: []
    saw:
      node-port:
        - "Version: 1.0 Hostname: cafe"
      balancer:
        - "Version: 1.0 Hostname: gifts"
