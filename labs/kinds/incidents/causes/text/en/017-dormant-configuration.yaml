title: A broken configuration that no Pod has read yet
change: A timeout was raised in the ConfigMap `<<web>>-nginx`, and the edit lost the semicolon at the end of the line.
explanation: >-
  nginx reads its configuration when it starts, so the running Pods were not affected, but every new one exited on the syntax error.
  Kubernetes does not look inside a ConfigMap's values. Correct the file. If each version of a ConfigMap has its own name, a change
  starts a rollout, fails at once, and can be rolled back.
diagnosis:
  - A new Pod of the front end does not stay up.
  - nginx refuses its configuration, and names the line.
  - The directive before that line has no semicolon.
wrong:
  roll-back: A rollback restores only the Pod template, and none of the objects that the template refers to.
revised:
  exposedBy: The Job `preflight` tested the front end's configuration before the maintenance.
  diagnosis:
    - The application's Pods are ready, but a Job has failed.
    - It ran nginx with the front end's ConfigMap. nginx refuses that configuration, and names the line.
    - The directive before that line has no semicolon.
