pin: c4e4065cec9a21c5
digest: 93cf764fa96ad33a
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - The checks wait 5 s.
runs:
  - answer: starter
    fails:
      - gone
    saw:
      gone:
        - shop-c5cb49694-9sm8l 1/1 Running 0 10.244.1.2
  - answer: case only-deletes
    follows: starter
    fails:
      - gone
    saw:
      gone:
        - shop-c5cb49694-djhtq 1/1 Running 0 10.244.1.3
  - answer: reference
    follows: case only-deletes
    fails: []
    saw:
      gone:
        - No resources found in default namespace.
        - "deployment/shop spec.replicas: 1"
