title: A RoleBinding for a ServiceAccount in another namespace
change: The RoleBinding was updated from another environment's manifest, whose subject is in the namespace `<<other>>`.
explanation: >-
  A ServiceAccount is identified by its namespace and its name, and the API server does not check that a subject exists. The binding gave
  the Role to `<<other>>/<<api>>`, so the API's own requests were forbidden. Correct the subject's namespace.
diagnosis:
  - The refusal names the ServiceAccount with its namespace.
  - The binding's subject has the same name, but another namespace.
wrong:
  all-accounts: A binding to a group gives the permission to all its members, although only one ServiceAccount needs it.
