pin: 63aee781035d2a1b
digest: 3fda940c2b87aba6
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - "Between two answers: kubectl delete pod large --force; kubectl create -f large.yaml"
  - '`"cpu":"1"` becomes `"cpu":"500m"`: These nodes have two CPUs in place of four.'
  - '`"cpu":"2"` becomes `"cpu":"1000m"`: These nodes have two CPUs in place of four.'
  - '`"cpu":"3"` becomes `"cpu":"1500m"`: These nodes have two CPUs in place of four.'
runs:
  - answer: starter
    fails:
      - read
      - running
      - scored
    saw:
      read:
        - "not printed: cpu +1 \\(50%\\)"
      running:
        - batch 1/1 Running 0 10.244.1.2; large 0/1 Pending 0 <none>; small 0/1 Pending 0 <none>
      scored:
        - batch 1/1 Running 0 10.244.1.2; large 0/1 Pending 0 <none>; small 0/1 Pending 0 <none>
  - answer: case empty-node
    follows: starter
    fails:
      - running
      - scored
    saw:
      read:
        - cpu 1 (50%)
      running:
        - batch 1/1 Running 0 10.244.1.2; large 0/1 Pending 0 <none>; small 0/1 Pending 0 <none>
      scored:
        - batch 1/1 Running 0 10.244.1.2; large 0/1 Pending 0 <none>; small 0/1 Pending 0 <none>
  - answer: reference
    follows: case empty-node
    fails: []
    saw:
      read:
        - cpu 1 (50%)
      running:
        - batch 1/1 Running 0 10.244.1.2; large 1/1 Running 0 10.244.3.2; small 1/1 Running 0 10.244.1.3
      scored:
        - batch 1/1 Running 0 10.244.1.2; large 1/1 Running 0 10.244.3.2; small 1/1 Running 0 10.244.1.3
        - batch worker-1 large worker-3 small worker-1
