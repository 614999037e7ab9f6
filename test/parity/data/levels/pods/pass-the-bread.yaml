pin: 6c3ddb0bfb59cadb
digest: 2e8813c397ac24c0
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - "Between two answers: kubectl delete pod bakery --now"
  - "Before the checks: settle; sleep 5"
runs:
  - answer: starter
    fails:
      - bread
    saw:
      bread:
        - "wget: server returned error: HTTP/1.1 404 Not Found command terminated with exit code 1 [exit 1]"
  - answer: case same-path
    follows: starter
    fails:
      - bread
    saw:
      bread:
        - "wget: server returned error: HTTP/1.1 404 Not Found command terminated with exit code 1 [exit 1]"
  - answer: reference
    follows: case same-path
    fails: []
    saw:
      bread:
        - fresh
        - bakery 2/2 Running 0 10.244.0.4
        - fresh again
