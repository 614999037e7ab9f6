title: Keep Secrets out of the audit log
task: |
  The API server on `control-plane` writes the audit log `<<log>>`, which already contains the value of one Secret.

  1. Write that Secret's name to `/opt/answers/secret.txt`.
  2. From now on, requests for Secrets in any namespace must be recorded without their bodies.

  Other requests must be recorded as before.
checks:
  found: secret.txt names the exposed Secret
  secrets: Requests for Secrets are recorded without bodies
  rest: Other requests are recorded as before
explanation: |
  The first matching rule decides, so the rule for Secrets must precede broader ones. The API server reads its policy only when it starts. A value that has reached a log must be replaced.
