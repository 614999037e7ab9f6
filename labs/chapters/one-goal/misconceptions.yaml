kubelet-recreates:
  claims: [001-13]
  source: https://kubernetes.io/docs/concepts/architecture/controller/
  counterexample: goal-who-replaces
the-same-pod-comes-back:
  claims: [001-13]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: goal-new-uid
somebody-restores-everything:
  claims: [001-13]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: goal-bare-pod
healing-is-scaling:
  claims: [000-05]
  source: https://kubernetes.io/docs/concepts/architecture/controller/
  counterexample: goal-wish-unchanged
rollout-is-scaling:
  claims: [001-14]
  source: https://kubernetes.io/docs/concepts/architecture/controller/
  counterexample: goal-wish-unchanged
controllers-place-pods:
  claims: [000-07]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  counterexample: tour-who-places-daemons
failure-is-seen-at-once:
  claims: [001-13]
  source: https://kubernetes.io/docs/concepts/architecture/nodes/
  counterexample: goal-dead-node
everything-takes-minutes:
  claims: [000-05]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
  counterexample: controllers-reaction
everything-is-repaired:
  claims: [001-13]
  source: https://kubernetes.io/docs/concepts/architecture/self-healing/
  counterexample: goal-hang
docker-below:
  claims: [001-05]
  source: https://kubernetes.io/docs/setup/production-environment/container-runtimes/
  counterexample: goal-runtime
secure-by-default:
  claims: [001-08]
  source: https://kubernetes.io/docs/concepts/overview/
  counterexample: goal-open-traffic
balancing-is-clever:
  claims: [001-12]
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  counterexample: goal-slow-pod
containers-are-placed:
  claims: [000-07]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  counterexample: goal-one-node
