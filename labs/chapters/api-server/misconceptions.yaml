authorization-authenticates:
  claims: [004-33, 004-34]
  source: https://kubernetes.io/docs/reference/access-authn-authz/authorization/
  counterexample: api-server-anna
forbidden-is-always-rbac:
  claims: [001-09, 004-34]
  source: https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/
  counterexample: api-server-over-quota
validating-comes-first:
  claims: [004-35]
  source: https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/
  counterexample: api-server-invalid-and-over-quota
admission-for-reads:
  claims: [004-35]
  source: https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/
  counterexample: api-server-reads-and-hooks
policy-works-by-itself:
  claims: [001-09]
  source: https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/
  counterexample: api-server-unbound-policy
restart-forgets:
  claims: [003-04]
  source: https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/
  counterexample: api-server-hook-after-restart
conflict-is-a-bad-object:
  claims: [004-20, 004-32]
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/
  counterexample: api-server-stale-write
retry-unchanged:
  claims: [004-20]
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/
  counterexample: api-server-stale-write
version-is-required:
  claims: [004-18, 004-21]
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/
  counterexample: api-server-unversioned-write
put-merges:
  claims: [004-21]
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/
  counterexample: api-server-unversioned-write
version-per-object:
  claims: [004-19]
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/
  counterexample: api-server-versions
watch-forgets-at-once:
  claims: [004-39]
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/
  counterexample: api-server-watch-known
history-is-kept:
  claims: [004-39]
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/
  counterexample: api-server-watch-old
gaps-are-silent:
  claims: [004-39]
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/
  counterexample: api-server-watch-old
starts-controllers:
  claims: [004-36, 004-38]
  source: https://kubernetes.io/docs/concepts/overview/components/
  counterexample: api-server-alone
manages-endpoints:
  claims: [004-37]
  source: https://kubernetes.io/docs/concepts/overview/components/
  counterexample: api-server-alone
apply-twice-restarts:
  claims: [003-05]
  source: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/declarative-config/
  counterexample: api-server-apply-twice
stores-what-it-gets:
  claims: [004-28]
  source: https://kubernetes.io/docs/concepts/security/controlling-access/
  counterexample: api-server-defaults
