pin: 4ecbb0b75c082f23
digest: 5cbf15975fceda20
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The checks wait 15 s.
runs:
  - answer: starter
    fails:
      - bread
    saw:
      bread:
        - burnt
  - answer: case restarts-both
    follows: starter
    errors:
      - $ kubectl exec bakery-0 -c baker -- kill 1 command terminated with exit code 137 [exit 137]
    fails:
      - bread
    saw:
      bread:
        - burnt
  - answer: reference
    follows: case restarts-both
    fails: []
    saw:
      bread:
        - fresh
        - a new Pod
