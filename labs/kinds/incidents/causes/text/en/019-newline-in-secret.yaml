title: A password that ends with a newline
change: The database's password was written to its Secret again with `echo | base64`.
exposedBy: The API was restarted, and read its environment again.
explanation: >-
  `echo` adds a newline, which became part of the value. The password looked right wherever it was printed, but PostgreSQL compares every
  byte. Write it with `stringData`, `--from-literal` or `echo -n`, and restart the API.
diagnosis:
  - The database refuses the API's password.
  - The database was set up with this one.
  - The Secret has the same characters, followed by a newline.
wrong:
  restart-the-database: PostgreSQL takes its password from the environment only when it creates the data directory, so a restart does not change it.
