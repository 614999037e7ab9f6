title: A token that is no longer mounted
change: "A hardening script set `automountServiceAccountToken: false` on every ServiceAccount of the namespace."
explanation: >-
  Admission adds the token's volume when a Pod is created, so the running Pods kept theirs. New Pods became ready, but could not
  authenticate to the API server, from which the API reads its settings. Turn the mount on for this one workload. The Pod's setting
  takes precedence over the ServiceAccount's.
diagnosis:
  - After a restart, the API has no token.
  - Its ServiceAccount turns the mount off.
wrong:
  more-permissions: More permissions help only if the API server responds with `forbidden`. Read what a new Pod logs.
revised:
  exposedBy: The Job `preflight` tried a new Pod with the API's ServiceAccount before the maintenance.
  diagnosis:
    - The application's Pods are ready, but a Job has failed.
    - Its Pod has the API's ServiceAccount, and no token. The API needs one to read its settings.
    - The ServiceAccount turns the mount off.
