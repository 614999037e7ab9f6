alone:
  kind: predict-run
  claims: [001-39]
  experiment: crds-alone
  options: [something, warned, nothing]
  right: nothing
  misconceptions: { something: definition-has-behaviour, warned: definition-has-behaviour }
  section: write-the-controller

name:
  claims: [001-41]
  experiment: crds-other-name
  options: [refused, taken, renamed]
  right: refused
  misconceptions: { taken: any-name-will-do, renamed: any-name-will-do }
  section: three-parts

no-schema:
  kind: predict-run
  claims: [001-43]
  experiment: crds-without-schema
  options: [taken, refused, learned]
  right: refused
  misconceptions: { taken: schema-is-optional, learned: schema-is-optional }
  section: the-schema-protects-your-data

one-file:
  kind: predict-run
  claims: [001-38]
  experiment: crds-too-early
  options: [created, later, refused]
  right: refused
  misconceptions: { created: kind-exists-at-once, later: objects-wait-for-their-kind }
  section: install-in-the-right-order

colour:
  kind: predict-run
  claims: [001-39]
  experiment: crds-unknown-field
  options: [kept, dropped, hidden]
  right: dropped
  misconceptions: { kept: unknown-fields-are-kept, hidden: unknown-fields-are-kept }
  section: the-schema-protects-your-data

two-storages:
  claims: [001-43]
  experiment: crds-two-storages
  options: [taken, refused, first]
  right: refused
  misconceptions: { taken: every-version-is-stored, first: every-version-is-stored }
  section: change-the-api-without-losing-data

renamed:
  kind: predict-run
  claims: [001-39]
  experiment: crds-renamed
  options: [lost, kept, translated]
  right: kept
  misconceptions: { lost: changing-rewrites, translated: versions-are-translated }
  section: change-the-api-without-losing-data

deleted:
  kind: predict-run
  claims: [001-37]
  experiment: crds-definition-deleted
  options: [kept, gone, refused]
  right: gone
  misconceptions: { kept: objects-outlive-definition, refused: objects-outlive-definition }
  section: deleting-a-crd-deletes-its-objects

rights:
  kind: predict-output
  claims: [002-85, 001-38]
  experiment: crds-rights
  options: [yes, no, error]
  right: no
  misconceptions: { yes: controllers-may-everything, error: objects-wait-for-their-kind }
  section: write-the-controller

once:
  claims: [002-85]
  experiment: crds-looked-once
  options: [follows, new, stays]
  right: stays
  misconceptions: { follows: reconcile-runs-once, new: definition-has-behaviour }
  section: write-the-controller

from-2019:
  claims: [001-40]
  experiment: crds-old-version
  options: [refused, taken, converted]
  right: refused
  misconceptions: { taken: old-versions-stay, converted: old-versions-stay }
  section: install#removed-apis

names:
  kind: match
  claims: [001-44, 001-45]
  source: https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/
  left: [kind, plural, short, scope]
  options: [url, namespace, manifest, fingers]
  pairs: { kind: manifest, plural: url, short: fingers, scope: namespace }
  misconception: indentation-is-all
  section: three-parts

operator-stopped:
  options:
    - replaced
    - waits
    - removed
  right: replaced
  source: https://kubernetes.io/docs/concepts/extend-kubernetes/operator/
  section: write-the-controller

status-permission:
  options:
    - verb
    - resource
    - deployment
  right: resource
  source: https://kubernetes.io/docs/reference/access-authn-authz/rbac/#referring-to-resources
  section: write-the-controller

object-first:
  options:
    - start
    - change
    - again
  right: start
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes
  section: write-the-controller
