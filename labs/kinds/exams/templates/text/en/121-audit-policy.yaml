title: Turn on the audit log
task: |
  Configure auditing for the API server on `control-plane`.

  1. Write the log to `<<log>>` on that node, and keep old log files for <<days>> days.
  2. Record every request for Secrets, without the body of the request or the response.
  3. Record the requests that create, change or delete <<kind.name>> in the namespace `<<namespace>>`, with the body of the request but not that of the response.
  4. Record nothing else.

  The API must keep working.
checks:
  log: The log is on the node, and is kept for <<days>> days
  secrets: Requests for Secrets are recorded without bodies
  changes: The changes are recorded with the request's body
  rest: Other requests are not recorded
  serving: The API works
explanation: |
  The first matching rule sets the level, and a request that matches none is not recorded. The API server runs in a container, so both the policy and the log's directory need a `hostPath` volume.
