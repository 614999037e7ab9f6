title: A slash that replaces the path
change: "`<<secondPath>>` got its own `location` in nginx, with a longer timeout. Its `proxy_pass` ends in a slash."
exposedBy: The front end was restarted.
explanation: >-
  If the URL in `proxy_pass` has a path, even only `/`, nginx puts it in place of the part that the `location` matched. The API was asked
  for `/` and answered 404. nginx reads its configuration only when it starts or reloads, so the mistake waited for the next restart.
diagnosis:
  - The 404 lacks nginx's error page, so it comes from the API, which does not know the path that it received.
  - This path has its own `location`, whose `proxy_pass` differs by a slash.
wrong:
  no-reload: A changed ConfigMap reaches the Pod's files, but the running process has not read them again.
