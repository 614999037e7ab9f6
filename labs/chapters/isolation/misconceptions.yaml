namespace-is-a-network:
  claims: [001-10, 002-05]
  source: https://kubernetes.io/docs/concepts/services-networking/network-policies/
  counterexample: isolation-without-policy
everything-has-a-namespace:
  claims: [001-10]
  source: https://kubernetes.io/docs/concepts/security/multi-tenancy/
  counterexample: isolation-shared-role
scheduler-isolates:
  claims: [000-81]
  source: https://kubernetes.io/docs/concepts/security/multi-tenancy/
  counterexample: isolation-plain-pod
api-server-filters-packets:
  claims: [002-05]
  source: https://kubernetes.io/docs/concepts/services-networking/network-policies/
  counterexample: isolation-ignored
policies-forbid:
  claims: [002-05]
  source: https://kubernetes.io/docs/concepts/services-networking/network-policies/
  counterexample: isolation-two-policies
names-need-no-way:
  claims: [002-05]
  source: https://kubernetes.io/docs/concepts/services-networking/network-policies/
  counterexample: isolation-no-way-out
quota-is-only-a-sum:
  claims: [001-16]
  source: https://kubernetes.io/docs/concepts/policy/resource-quotas/
  counterexample: isolation-plain-pod
selector-keeps-others-away:
  claims: [002-71]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
  counterexample: isolation-selector
one-list-of-levels:
  claims: [000-80]
  source: https://kubernetes.io/docs/concepts/security/multi-tenancy/
  counterexample: isolation-crossing
pod-security-checks-workloads:
  source: https://kubernetes.io/docs/concepts/security/pod-security-admission/
  counterexample: isolation-privileged-deployment
