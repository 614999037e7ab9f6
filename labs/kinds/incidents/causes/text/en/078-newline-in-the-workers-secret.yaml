change: The workers' copy of the queue's password was written to their Secret again with `echo | base64`.
exposedBy: The workers were restarted, and read their environment again.
explanation: >-
  `echo` adds a newline, which became part of the value, so Redis refused the workers. The API has its own copy and went on queuing, which is
  why no request failed and no receipt was lost. Write the password with `stringData`, `--from-literal` or `echo -n`, and restart the workers.
diagnosis:
  - The queue refuses the workers' password.
  - The API logs in with this one.
  - The workers' Secret has the same characters, followed by a newline.
wrong:
  empty-the-queue: Emptying a queue ends its backlog, but each entry was a receipt that a customer is waiting for. Queue them again with the ticket's second command, or start again.
