title: A wrong password that only new Pods read
change: The database's password was written to its Secret again with `echo | base64`.
explanation: >-
  `echo` adds a newline, which became part of the value. The API had read the Secret when its Pods started, and went on working. Each run of a
  CronJob is a new Pod, so the report failed first, and the API would have followed at its next restart. Write the password with `stringData`,
  `--from-literal` or `echo -n`.
diagnosis:
  - The database refuses the report's password.
  - The API still has this one, which works.
  - The Secret has the same characters, followed by a newline.
wrong:
  second-secret: The report works now, but other Pods read the same Secret as it did. Check what they would get if they started today.
