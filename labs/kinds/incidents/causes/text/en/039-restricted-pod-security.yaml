title: A Pod Security level that the templates do not meet
change: The namespace's Pod Security level was raised to `restricted`, and the warning about its existing Pods was overlooked.
explanation: >-
  Admission checks a Pod when it is created, so the running Pods stayed, but none could have been replaced. `restricted` requires a seccomp
  profile, `allowPrivilegeEscalation: false`, and that all capabilities are dropped. Add what each workload lacks. A label change with
  `--dry-run=server` lists the violations beforehand.
diagnosis:
  - The ReplicaSet cannot create a Pod, and the refusal says what is missing.
  - The namespace enforces the strictest level.
wrong:
  lower-the-level: That removes a protection from every Pod of the namespace, although the application can meet it.
revised:
  exposedBy: The Job `preflight` was created to try a new Pod before the maintenance.
  diagnosis:
    - A Job has not completed.
    - It cannot create its Pod, and the refusal says what is missing.
    - The namespace enforces the strictest level.
    - A dry run shows that the API's template does not meet that level either.
