authorization:
  claims: [004-33, 004-34]
  source: https://kubernetes.io/docs/reference/access-authn-authz/authorization/
  options: [identifies, decides, rewrites]
  right: decides
  misconceptions: { identifies: authorization-authenticates, rewrites: validating-comes-first }
  section: authorization

invalid-and-over-quota:
  kind: predict-run
  claims: [004-31, 004-35]
  experiment: api-server-invalid-and-over-quota
  options: [validation, quota, permission]
  right: validation
  misconceptions: { quota: validating-comes-first, permission: forbidden-is-always-rbac }
  section: add-your-own-rules-with-an-admission-policy

reads-and-hooks:
  kind: predict-run
  claims: [004-35]
  experiment: api-server-reads-and-hooks
  options: [neither, both, only-reads]
  right: only-reads
  misconceptions: { neither: admission-for-reads, both: policy-works-by-itself }
  section: admission-webhooks

hook-after-restart:
  kind: predict-run
  claims: [003-04]
  experiment: api-server-hook-after-restart
  options: [free, still-refused, for-a-while]
  right: still-refused
  misconceptions: { free: restart-forgets, for-a-while: restart-forgets }
  section: admission-webhooks

conflict:
  claims: [004-20, 004-32]
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/
  options: [again, correct, reread]
  right: reread
  misconceptions: { again: retry-unchanged, correct: conflict-is-a-bad-object }
  section: etcd#concurrent-writes-and-resourceversion

unversioned:
  kind: predict-run
  claims: [004-21]
  experiment: api-server-unversioned-write
  options: [overwritten, conflict, merged]
  right: overwritten
  misconceptions: { conflict: version-is-required, merged: put-merges }
  section: etcd#concurrent-writes-and-resourceversion

versions:
  claims: [004-17, 004-19]
  experiment: api-server-versions
  options: [one, more-than-one, none]
  right: more-than-one
  misconceptions: { one: version-per-object, none: version-per-object }
  section: etcd#concurrent-writes-and-resourceversion

watch-old:
  kind: predict-run
  claims: [004-39]
  experiment: api-server-watch-old
  options: [replayed, expired, silent]
  right: expired
  misconceptions: { replayed: history-is-kept, silent: gaps-are-silent }
  section: follow-changes-with-list-and-watch

alone:
  claims: [004-36, 004-37, 004-38]
  experiment: api-server-alone
  options: [runs-it, finds-endpoints, only-stores]
  right: only-stores
  misconceptions: { runs-it: starts-controllers, finds-endpoints: manages-endpoints }
  section: storage

apply-twice:
  claims: [003-05]
  experiment: api-server-apply-twice
  options: [nothing, changes, refused]
  right: nothing
  misconceptions: { changes: apply-twice-restarts, refused: conflict-is-a-bad-object }
  section: storage

kubelet-hears:
  claims: [004-11, 004-13, 004-39]
  source: https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/
  options: [called, watches, polls]
  right: watches
  misconceptions: { called: starts-controllers, polls: watch-forgets-at-once }
  section: pod-creation#on-the-node

codes:
  kind: match
  claims: [002-10, 004-28, 004-33, 004-34, 004-35]
  asks: recall
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/
  left: [unauthorized, forbidden, invalid, conflict, gone]
  options: [identity, may-not, object, version, too-late]
  pairs: { unauthorized: identity, forbidden: may-not, invalid: object, conflict: version, gone: too-late }
  misconception: authorization-authenticates
  section: the-stages-of-a-request

defaults:
  claims: [004-28]
  experiment: api-server-defaults
  options: [as-sent, filled-in, refused]
  right: filled-in
  misconceptions: { as-sent: stores-what-it-gets, refused: version-is-required }
  section: mutation-and-validation

missing-field:
  kind: predict-run
  claims: [001-09]
  options: [rejected, accepted, warned]
  right: rejected
  section: add-your-own-rules-with-an-admission-policy
  run:
    cluster: { workers: 1 }
    commands:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: { name: no-red }
        spec:
          failurePolicy: Fail
          matchConstraints:
            resourceRules:
              - { apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps] }
          validations:
            - expression: object.metadata.labels.team != 'red'
        ---
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: { name: no-red }
        spec: { policyName: no-red, validationActions: [Deny] }
        EOF
      - sleep 5
      - kubectl create configmap plain 2>&1 || true
    matches: "denied request.*no such key"

policy-and-deployment:
  options:
    - kubectl
    - events
    - pods
  right: events
  source: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#failed-deployment
  section: storage

two-policies:
  options:
    - rejected
    - labeled
    - later
  right: labeled
  source: https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/
  section: add-your-own-rules-with-an-admission-policy

patch-takes-over:
  kind: predict-run
  options:
    - both
    - size
    - neither
  right: neither
  section: crds#who-owns-which-field
  run:
    cluster:
      workers: 1
    commands:
      - kubectl create configmap look --from-literal=color=red --dry-run=client -o yaml | kubectl apply --server-side -f -
      - kubectl patch configmap look -p '{"data":{"color":"blue"}}'
      - kubectl create configmap look --from-literal=color=red --from-literal=size=2 --dry-run=client -o yaml | kubectl apply --server-side -f - || true
      - kubectl get configmap look -o jsonpath='{.data.color}{.data.size}'
    matches: ^blue$
