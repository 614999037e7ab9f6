steps:
  survives, releases, previews: |-
    Robin releases the site, and creates and deletes test namespaces all day. Tomorrow, Robin will delete `prod` by mistake, so make the site survive that command.

    `kubectl delete namespace prod --as=robin --dry-run=server`
checks:
  survives:
    title: The site survives the command
    proves: Admission control can refuse a request that RBAC allows, even an administrator's.
  releases: { title: Robin can still release the site }
  previews: { title: Robin can still create and delete other namespaces }
messages:
  survives:
    expected: an active namespace `prod` with a ready site
    happened: In a test, the site in `prod` did not survive Robin's command.
    next: A ValidatingAdmissionPolicy can refuse the request, if its binding says `Deny`. A finalizer keeps only the empty Namespace object.
  releases:
    expected: Robin can change the site's image
    happened: Robin could not release a new image of the site.
    next: Robin's work needs that permission. Refuse only the one request.
  previews:
    expected: Robin can create a namespace and delete it again
    happened: "Robin could not create and delete another namespace: {found}."
    next: Let every other name pass. RBAC alone cannot say “all but this one”.
story:
  slip: Robin deletes the namespace prod.
hints:
  - A request passes authentication, authorization and admission control. Which of them can make an exception for one name?
  - A ValidatingAdmissionPolicy can match the operation `DELETE`. The object is then in `oldObject`, and the policy takes effect only with a binding.
  - "Match `DELETE` on `namespaces` with the expression `oldObject.metadata.name != 'prod'`, and bind the policy with `validationActions: [Deny]`."
