pin: 086fb4b0791a1cb0
digest: 0f77cebd654665e3
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - The server outside the cluster is nginx in a namespace behind the router.
runs:
  - answer: starter
    fails:
      - hidden
    saw:
      hidden:
        - 10.244.0.2
  - answer: case below-the-range
    follows: starter
    errors:
      - '$ kubectl create service clusterip thief …  value: ["10.84.0.80"]: failed to allocate IP 10.84.0.80: the provided network does not match the current range [exit 1]'
    fails:
      - hidden
    saw:
      hidden:
        - 10.244.0.2
  - answer: reference
    follows: case below-the-range
    fails: []
    saw:
      hidden:
        - "curl: (7) Failed to connect to 10.108.4.7 port 80 after 0 ms: Couldn't connect to server command terminated with exit code 7 [exit 7]"
