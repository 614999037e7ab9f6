pin: 920b50f8e4198bac
digest: 19ea6e7ffc7916b2
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The bakery's scripts run on Debian's BusyBox, with `timeout` in place of `wget -T`.
  - "Between two answers: kubectl delete pod bakery --now"
  - "Before the checks: settle; sleep 5"
runs:
  - answer: starter
    fails:
      - cake
    saw:
      cake:
        - 'error: Internal error occurred: unable to upgrade connection: container not found ("shop") [exit 1]'
  - answer: case container-name
    follows: starter
    fails:
      - cake
    saw:
      cake:
        - "wget: server returned error: HTTP/1.1 404 Not Found command terminated with exit code 1 [exit 1]"
  - answer: reference
    follows: case container-name
    fails: []
    saw:
      cake:
        - fresh
        - fresh again
