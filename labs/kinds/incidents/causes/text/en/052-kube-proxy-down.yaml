title: kube-proxy is down, and its rules remain
change: kube-proxy was to be switched to nftables, but its ConfigMap got the mode `nftable`.
exposedBy: The Pods of kube-proxy were replaced.
explanation: >-
  kube-proxy exited on the unknown mode. It only writes rules, and the kernel went on using the last ones, so the Services kept working.
  Those rules lead to the addresses of the current Pods, and would have led nowhere after a restart. Correct the mode, and restart kube-proxy.
diagnosis:
  - kube-proxy is not running on any node.
  - It refuses the mode in its configuration.
wrong:
  restart: The new Pods read the same configuration as the old ones. Read their log.
