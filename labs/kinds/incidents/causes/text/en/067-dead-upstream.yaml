title: Retries that hide a dead upstream
change: To prepare a release, the Service `<<next>>` was added to nginx as a second upstream server. It leads to a port that is not open yet.
exposedBy: The front end was restarted.
explanation: >-
  The NetworkPolicy drops connections to that port, so nginx waited two seconds and then tried the other server, which succeeded. It avoids a
  failed server for only ten seconds. Retries turned the errors into latency, so the error ratio stayed at zero and the API looked fast.
  Only the front end's latency and its error log showed the fault.
diagnosis:
  - nginx logs timeouts, although every response is a success.
  - It has two upstream servers.
  - One of them leads to a port on which nothing answers.
wrong:
  delete-the-service: The front end's configuration still names that Service. It keeps the old address now, and cannot start without the name.
