pin: fba5520c681d8d22
digest: 8e42252fee0d94cd
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The bakery's scripts run on Debian's BusyBox, with `timeout` in place of `wget -T`.
  - "Before the checks: settle; sleep 8"
runs:
  - answer: starter
    fails:
      - coffee
      - cake
      - bread
    saw:
      coffee:
        - 'error: Internal error occurred: unable to upgrade connection: container not found ("shop") [exit 1]'
      cake:
        - 'error: Internal error occurred: unable to upgrade connection: container not found ("shop") [exit 1]'
      bread:
        - 'error: Internal error occurred: unable to upgrade connection: container not found ("shop") [exit 1]'
  - answer: case container-name
    follows: starter
    fails:
      - cake
    saw:
      coffee:
        - fresh
      cake:
        - "wget: server returned error: HTTP/1.1 404 Not Found command terminated with exit code 1 [exit 1]"
      bread:
        - fresh
        - bakery 2/2 Running 0 10.244.0.4
        - fresh again
  - answer: reference
    follows: case container-name
    fails: []
    saw:
      coffee:
        - fresh
      cake:
        - fresh
        - fresh again
      bread:
        - fresh
        - bakery 2/2 Running 0 10.244.0.5
        - fresh again
