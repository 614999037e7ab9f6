pin: f06453bdb2c1b9e1
digest: 52ac2542ef2bc9ec
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - "Between two answers: : >~/addresses"
  - The checks wait 1 s.
  - "`type dummy` becomes `type bridge`: This kernel has no dummy interfaces."
runs:
  - answer: starter
    fails:
      - classes
    saw:
      classes:
        - 42.0.0.7/8
  - answer: case stops-at-c
    follows: starter
    fails:
      - classes
    saw:
      classes:
        - 138.0.0.7/16 202.0.0.7/24
  - answer: reference
    follows: case stops-at-c
    errors:
      - "$ ssh checkout ifconfig lan 234.0.0.7 SIOCSIFADDR: Invalid argument [exit 1]"
    fails: []
    saw:
      classes:
        - 170.0.0.7/16 250.0.0.7/32 218.0.0.7/24
        - "lan 234.0.0.7 SIOCSIFADDR: Invalid argument"
