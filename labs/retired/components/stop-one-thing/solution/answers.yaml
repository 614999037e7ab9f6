effects:
  api-server: { created: no, replaced: no, restarted: yes, answered: yes, named: yes }
  etcd: { created: no, replaced: no, restarted: yes, answered: yes, named: yes }
  scheduler: { created: no, replaced: no, restarted: yes, answered: yes, named: yes }
  controller-manager: { created: yes, replaced: no, restarted: yes, answered: yes, named: yes }
  kubelets: { created: no, replaced: no, restarted: no, answered: yes, named: yes }
  kube-proxies: { created: yes, replaced: yes, restarted: yes, answered: yes, named: yes }
  coredns: { created: yes, replaced: yes, restarted: yes, answered: yes, named: no }
