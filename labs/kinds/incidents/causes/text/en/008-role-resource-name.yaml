title: A Role that names the wrong object
change: A least-privilege review limited the Role `settings-reader` to one ConfigMap, `<<api>>-config`.
explanation: >-
  The kubelet delivers `<<api>>-config` as environment variables, which needs no permission. The ConfigMap that the API reads from the API
  server is `<<api>>-settings`, and that request was now forbidden. RBAC applies at once, so no Pod restarted. Put the right name in `resourceNames`.
diagnosis:
  - The API server's refusal names the ServiceAccount, the verb and the object.
  - The Role allows that verb, but only for another object.
wrong:
  built-in-role: The built-in roles grant far more than this application needs, and whoever breaks into its Pod gets all of it.
