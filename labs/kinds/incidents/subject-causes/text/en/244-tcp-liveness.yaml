title: A liveness probe that cannot see a hang
change: The liveness probe was changed to `tcpSocket`, to spare the server its requests. Then version <<nextVersion>> was released.
exposedBy: The server in one Pod hung.
explanation: >-
  The readiness probe took the hung Pod out of the Service, but only a liveness probe has a container restarted. The
  kernel still accepted connections, so that probe kept passing. An `httpGet` of `<<endpoint.live>>` needs a reply from the server itself.
rule: A hung process keeps its port open, so a liveness probe must make the application itself reply.
diagnosis:
  - One of two identical Pods is not ready, and has not been restarted.
  - Its readiness probe gets no reply, but its liveness probe reports no failure.
  - "`<<endpoint.live>>` needs only the process."
  - Even that gets no reply, so the server hangs.
  - The liveness probe only opens a connection.
wrong:
  new-pods: Replacing the Pod helped this time, but the next replica that hangs will also wait for you. Why did Kubernetes not act by itself?
  thorough: "`<<endpoint.full>>` also fails while `<<api>>` is down, and restarting `<<web>>` cannot cure that."
