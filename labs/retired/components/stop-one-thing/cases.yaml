right:
  capitals:
    says: yes and no in capitals
    answers:
      effects:
        api-server: { created: NO, replaced: NO, restarted: YES, answered: YES, named: YES }
        etcd: { created: NO, replaced: NO, restarted: YES, answered: YES, named: YES }
        scheduler: { created: NO, replaced: NO, restarted: YES, answered: YES, named: YES }
        controller-manager: { created: YES, replaced: NO, restarted: YES, answered: YES, named: YES }
        kubelets: { created: NO, replaced: NO, restarted: NO, answered: YES, named: YES }
        kube-proxies: { created: YES, replaced: YES, restarted: YES, answered: YES, named: YES }
        coredns: { created: YES, replaced: YES, restarted: YES, answered: YES, named: NO }
  spaces:
    says: spaces around yes and no
    answers:
      effects:
        api-server:
          created: " no "
          replaced: " no "
          restarted: " yes "
          answered: " yes "
          named: " yes "
        etcd: { created: " no ", replaced: " no ", restarted: " yes ", answered: " yes ", named: " yes " }
        scheduler:
          created: " no "
          replaced: " no "
          restarted: " yes "
          answered: " yes "
          named: " yes "
        controller-manager:
          created: " yes "
          replaced: " no "
          restarted: " yes "
          answered: " yes "
          named: " yes "
        kubelets: { created: " no ", replaced: " no ", restarted: " no ", answered: " yes ", named: " yes " }
        kube-proxies:
          created: " yes "
          replaced: " yes "
          restarted: " yes "
          answered: " yes "
          named: " yes "
        coredns: { created: " yes ", replaced: " yes ", restarted: " yes ", answered: " yes ", named: " no " }
  capital-first:
    says: Yes and No
    answers:
      effects:
        api-server: { created: No, replaced: No, restarted: Yes, answered: Yes, named: Yes }
        etcd: { created: No, replaced: No, restarted: Yes, answered: Yes, named: Yes }
        scheduler: { created: No, replaced: No, restarted: Yes, answered: Yes, named: Yes }
        controller-manager: { created: Yes, replaced: No, restarted: Yes, answered: Yes, named: Yes }
        kubelets: { created: No, replaced: No, restarted: No, answered: Yes, named: Yes }
        kube-proxies: { created: Yes, replaced: Yes, restarted: Yes, answered: Yes, named: Yes }
        coredns: { created: Yes, replaced: Yes, restarted: Yes, answered: Yes, named: No }

wrong:
  api-server-answered:
    says: "api-server: answered no"
    answers: { effects/api-server/answered: no }
    fails: answered
    message: answered/answered-api-server
  api-server-restarted:
    says: "api-server: restarted no"
    answers: { effects/api-server/restarted: no }
    fails: restarted
    message: restarted/restarted-api-server
  etcd-answered:
    says: "etcd: answered no"
    answers: { effects/etcd/answered: no }
    fails: answered
    message: answered/answered-etcd
  kube-proxies-answered:
    says: "kube-proxies: answered no"
    answers: { effects/kube-proxies/answered: no }
    fails: answered
    message: answered/answered-kube-proxies
  kube-proxies-created:
    says: "kube-proxies: created no"
    answers: { effects/kube-proxies/created: no }
    fails: created
    message: created/created-kube-proxies
  controller-manager-created:
    says: "controller-manager: created no"
    answers: { effects/controller-manager/created: no }
    fails: created
    message: created/created-controller-manager
  controller-manager-replaced:
    says: "controller-manager: replaced yes"
    answers: { effects/controller-manager/replaced: yes }
    fails: replaced
    message: replaced/replaced-controller-manager
  controller-manager-restarted:
    says: "controller-manager: restarted no"
    answers: { effects/controller-manager/restarted: no }
    fails: restarted
    message: restarted/restarted-controller-manager
  scheduler-replaced:
    says: "scheduler: replaced yes"
    answers: { effects/scheduler/replaced: yes }
    fails: replaced
    message: replaced/replaced-scheduler
  scheduler-created:
    says: "scheduler: created yes"
    answers: { effects/scheduler/created: yes }
    fails: created
  kubelets-restarted:
    says: "kubelets: restarted yes"
    answers: { effects/kubelets/restarted: yes }
    fails: restarted
  coredns-answered:
    says: "coredns: answered no"
    answers: { effects/coredns/answered: no }
    fails: answered
    message: answered/answered-coredns
  coredns-named: { says: "coredns: named yes", answers: { effects/coredns/named: yes }, fails: named }
  api-server-named:
    says: "api-server: named no"
    answers: { effects/api-server/named: no }
    fails: named
    message: named/named-api-server
  etcd-named:
    says: "etcd: named no"
    answers: { effects/etcd/named: no }
    fails: named
    message: named/named-etcd

standard: [answers]

harmless:
  rows-reversed:
    says: the rows in reverse order
    answers:
      effects:
        coredns: { created: yes, replaced: yes, restarted: yes, answered: yes, named: no }
        kube-proxies: { created: yes, replaced: yes, restarted: yes, answered: yes, named: yes }
        kubelets: { created: no, replaced: no, restarted: no, answered: yes, named: yes }
        controller-manager: { created: yes, replaced: no, restarted: yes, answered: yes, named: yes }
        scheduler: { created: no, replaced: no, restarted: yes, answered: yes, named: yes }
        etcd: { created: no, replaced: no, restarted: yes, answered: yes, named: yes }
        api-server: { created: no, replaced: no, restarted: yes, answered: yes, named: yes }
evidence:
  effects: { recording: test/parity/data/keys/real-failures.txt }
