when-the-ip:
  kind: predict-run
  claims: [002-14]
  experiment: creation-ip-first
  options: [containers, sandbox, binding]
  right: sandbox
  misconceptions: { containers: ip-after-containers, binding: scheduler-tells-kubelet }
  section: sandbox

who-tells:
  claims: [002-19, 002-20]
  experiment: creation-who-tells
  options: [own-watch, scheduler, controller-manager]
  right: own-watch
  misconceptions: { scheduler: scheduler-tells-kubelet, controller-manager: scheduler-tells-kubelet }
  section: on-the-node

no-port:
  kind: predict-run
  claims: [002-09]
  experiment: creation-no-port
  options: [closed, only-inside, reachable]
  right: reachable
  misconceptions: { closed: port-must-be-declared, only-inside: port-must-be-declared }
  section: services#pod-addresses-do-not-last

first-object:
  claims: [002-17]
  experiment: creation-first-object
  options: [replicaset, deployment, pod]
  right: deployment
  misconceptions: { replicaset: kubectl-makes-pods, pod: kubectl-makes-pods }
  section: created-and-bound

init-order:
  kind: order
  claims: [002-13]
  experiment: creation-init-order
  steps: [web, assets, schema]
  before: [[schema, assets], [assets, web]]
  misconception: init-in-parallel
  section: containers-start-one-at-a-time

fourth-restart:
  claims: [002-16]
  experiment: creation-fourth-restart
  options: [none, twenty, forty]
  right: forty
  misconceptions: { none: restart-without-wait, twenty: restart-without-wait }
  section: probes#events

first-runs-alone:
  kind: predict-run
  claims: [002-15]
  experiment: creation-first-runs-alone
  options: [runs-unseen, runs-shown, none-runs]
  right: runs-unseen
  misconceptions: { runs-shown: status-is-live, none-runs: all-start-together }
  section: containers-start-one-at-a-time

phase-with-one:
  kind: predict-output
  claims: [002-15]
  experiment: creation-phase-with-one
  options: [running, containercreating, pending]
  right: pending
  misconceptions: { running: one-container-is-enough, containercreating: one-container-is-enough }
  section: running-and-ready

bad-tag:
  kind: predict-run
  claims: [002-11, 002-22]
  experiment: creation-bad-tag-has-node
  options: [scheduling, image, admission]
  right: image
  misconceptions: { scheduling: not-running-is-not-scheduled, admission: refused-means-pending }
  section: containers-start-one-at-a-time

cut-watch:
  kind: predict-run
  claims: [002-20]
  experiment: creation-cut-watch
  options: [bound-only, runs, other-node]
  right: bound-only
  misconceptions: { runs: scheduler-tells-kubelet, other-node: server-pushes-work }
  section: on-the-node

over-quota:
  kind: predict-output
  claims: [002-10]
  experiment: creation-over-quota
  options: [pending, refused, waits]
  right: refused
  misconceptions: { pending: refused-means-pending, waits: refused-means-pending }
  section: created-and-bound

order:
  kind: order
  claims: [002-13, 002-14, 002-21, 002-22, 002-23]
  experiment: creation-order
  steps: [started, pulled, ip, bound, stored]
  before: [[stored, bound], [bound, ip], [ip, pulled], [pulled, started]]
  misconception: ip-after-containers
  section: containers-start-one-at-a-time

gates:
  kind: order
  claims: [002-10]
  asks: recall
  source: https://kubernetes.io/docs/concepts/security/controlling-access/
  steps: [stored, admission, authentication, authorization]
  before: [[authentication, authorization], [authorization, admission], [admission, stored]]
  misconception: refused-means-pending
  section: from-kubectl

who-makes-pods:
  kind: match
  claims: [002-17, 002-18]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  left: [replica-set, pod-object, binding, container]
  options: [deployment-controller, replica-set-controller, scheduler, kubelet]
  pairs:
    replica-set: deployment-controller
    pod-object: replica-set-controller
    binding: scheduler
    container: kubelet
  misconception: kubectl-makes-pods
  section: created-and-bound
