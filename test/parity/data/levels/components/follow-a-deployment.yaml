pin: 8016eff0932013bc
digest: afca03bed181355e
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - crictl is a script that asks containerd.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - "Between two answers: kubectl delete deployment shop --ignore-not-found --cascade=foreground"
runs:
  - answer: starter
    fails:
      - replicaset
      - pod
      - container
      - slice
    saw:
      replicaset:
        - "not printed: (?m)^(replicaset.apps/)?shop-\\w+ +1 +1"
      pod:
        - "not printed: shop-\\w+-\\w+ +[01]/1 +\\w+"
      container:
        - "not printed: \\w{13} nginx shop-\\S+"
      slice:
        - "not printed: shop-\\w+ +IPv4 .*"
  - answer: case only-kubectl
    follows: starter
    fails:
      - container
    saw:
      replicaset:
        - replicaset.apps/shop-c5cb49694 1 1
      pod:
        - shop-c5cb49694-f5vj5 1/1 Running
      container:
        - "not printed: \\w{13} nginx shop-\\S+"
      slice:
        - shop-xljng IPv4 80 10.244.1.2 20s
  - answer: reference
    follows: case only-kubectl
    fails: []
    saw:
      replicaset:
        - shop-c5cb49694 1 1
      pod:
        - shop-c5cb49694-c8pl7 1/1 Running
      container:
        - df69dacb64f09 nginx shop-c5cb49694-c8pl7
      slice:
        - shop-xljng IPv4 80 10.244.1.3 33s
