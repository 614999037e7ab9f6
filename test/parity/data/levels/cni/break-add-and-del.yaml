pin: 7f6facb29db8232b
digest: ca6451fac8873cb2
software: "Kubernetes v1.34.3, etcd Version: 3.4.16, containerd 1.6.20~ds1, CNI plugins 1.1.1+ds1-3+b5, iptables v1.8.9 (nf_tables), nginx/1.22.1, Linux 7.3.0"
substitutions:
  - Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd.
  - The control plane, kube-proxy and CoreDNS are plain processes.
  - "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."
  - The set-up's waits, and the one before the checks, go on until the Pods have started.
  - The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc.
  - "Between two answers: ssh worker-1 'cp -n /usr/lib/cni/bridge /opt/cni/bin'"
  - "`>= 17` becomes `>= 15`: This release has 16 plugins."
runs:
  - answer: starter
    fails:
      - add
      - del
    saw:
      add:
        - 'error: error executing jsonpath "{.items … rsion":"v1", "items":[]interface {}{}, "kind":"List", "metadata":map[string]interface {}{"resourceVersion":""}} [exit 1]'
      del:
        - 'error: error executing jsonpath "{.items … rsion":"v1", "items":[]interface {}{}, "kind":"List", "metadata":map[string]interface {}{"resourceVersion":""}} [exit 1]'
      ready:
        - NAME STATUS ROLES AGE VERSION worker-1 Ready <none> 58s v1.34.3
        - "16"
  - answer: case only-the-plugin
    follows: starter
    fails:
      - add
      - del
    saw:
      add:
        - 'error: error executing jsonpath "{.items … rsion":"v1", "items":[]interface {}{}, "kind":"List", "metadata":map[string]interface {}{"resourceVersion":""}} [exit 1]'
      del:
        - 'error: error executing jsonpath "{.items … rsion":"v1", "items":[]interface {}{}, "kind":"List", "metadata":map[string]interface {}{"resourceVersion":""}} [exit 1]'
      ready:
        - NAME STATUS ROLES AGE VERSION worker-1 Ready <none> 80s v1.34.3
        - "15"
  - answer: reference
    follows: case only-the-plugin
    fails: []
    saw:
      add:
        - 'Failed to create pod sandbox: rpc error: … 258703d3d7f9610829c4562c86f9f": plugin type="bridge" failed (add): failed to find plugin "bridge" in path [/opt/cni/bin]'
      del:
        - 'error killing pod: failed to "KillPodSan … 4126a446f2afe6d14db9\": plugin type=\"bridge\" failed (delete): failed to find plugin \"bridge\" in path [/opt/cni/bin]"'
      ready:
        - NAME STATUS ROLES AGE VERSION worker-1 Ready <none> 103s v1.34.3
        - "15"
