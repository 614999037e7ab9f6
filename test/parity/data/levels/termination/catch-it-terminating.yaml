pin: 33a597cacf9560ee
digest: c616461822915f0e
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The image web-app is test/parity/verdicts/web-app.ts on Node.js.
runs:
  - answer: starter
    fails:
      - deleted
      - terminating
      - endpoint
    saw:
      deleted:
        - web 1/1 Running 0 10.244.0.3
      terminating:
        - "not printed: web +1/1 +Terminating"
      endpoint:
        - "not printed: Ready: +false"
  - answer: case table
    follows: starter
    fails:
      - endpoint
    saw:
      deleted:
        - web 1/1 Terminating 0 10.244.0.3
      terminating:
        - web 1/1 Terminating
      endpoint:
        - "not printed: Ready: +false"
  - answer: reference
    fails: []
    saw:
      deleted:
        - web 1/1 Terminating 0 10.244.0.3
      terminating:
        - web 1/1 Terminating
      endpoint:
        - "Ready: false"
