alone:
  kind: predict-run
  claims: [001-39]
  experiment: crds-alone
  options: [something, warned, nothing]
  right: nothing
  misconceptions: { something: definition-has-behaviour, warned: definition-has-behaviour }

name:
  claims: [001-41]
  experiment: crds-other-name
  options: [refused, taken, renamed]
  right: refused
  misconceptions: { taken: any-name-will-do, renamed: any-name-will-do }

no-schema:
  kind: predict-run
  claims: [001-43]
  experiment: crds-without-schema
  options: [taken, refused, learned]
  right: refused
  misconceptions: { taken: schema-is-optional, learned: schema-is-optional }

one-file:
  kind: predict-run
  claims: [001-38]
  experiment: crds-too-early
  options: [created, later, refused]
  right: refused
  misconceptions: { created: kind-exists-at-once, later: objects-wait-for-their-kind }

colour:
  kind: predict-run
  claims: [001-39]
  experiment: crds-unknown-field
  options: [kept, dropped, hidden]
  right: dropped
  misconceptions: { kept: unknown-fields-are-kept, hidden: unknown-fields-are-kept }

two-storages:
  claims: [001-43]
  experiment: crds-two-storages
  options: [taken, refused, first]
  right: refused
  misconceptions: { taken: every-version-is-stored, first: every-version-is-stored }

renamed:
  kind: predict-run
  claims: [001-39]
  experiment: crds-renamed
  options: [lost, kept, translated]
  right: kept
  misconceptions: { lost: changing-rewrites, translated: versions-are-translated }

deleted:
  kind: predict-run
  claims: [001-37]
  experiment: crds-definition-deleted
  options: [kept, gone, refused]
  right: gone
  misconceptions: { kept: objects-outlive-definition, refused: objects-outlive-definition }

rights:
  kind: predict-output
  claims: [002-85, 001-38]
  experiment: crds-rights
  options: [yes, no, error]
  right: no
  misconceptions: { yes: controllers-may-everything, error: objects-wait-for-their-kind }

once:
  claims: [002-85]
  experiment: crds-looked-once
  options: [follows, new, stays]
  right: stays
  misconceptions: { follows: reconcile-runs-once, new: definition-has-behaviour }

from-2019:
  claims: [001-40]
  experiment: crds-old-version
  options: [refused, taken, converted]
  right: refused
  misconceptions: { taken: old-versions-stay, converted: old-versions-stay }

names:
  kind: match
  claims: [001-44, 001-45]
  source: https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/
  left: [kind, plural, short, scope]
  options: [url, namespace, manifest, fingers]
  pairs: { kind: manifest, plural: url, short: fingers, scope: namespace }
  misconception: indentation-is-all

operator-stopped:
  options:
    - replaced
    - waits
    - removed
  right: replaced
  source: https://kubernetes.io/docs/concepts/extend-kubernetes/operator/

status-permission:
  options:
    - verb
    - resource
    - deployment
  right: resource
  source: https://kubernetes.io/docs/reference/access-authn-authz/rbac/#referring-to-resources

object-first:
  options:
    - start
    - change
    - again
  right: start
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes
