terms:
  - { term: keep-alive, chinese: 长连接 }
  - { term: grace period, chinese: 宽限期 }
steps:
  billing: Every rollout cuts off some of the 4-second requests from the client `billing`. Press **Apply** to watch a test run, then change how the Pods stop, so that it loses none.
  visitors, clean-exit: The old Pods must also be gone within 90 seconds, without SIGKILL. And `visitors`, who open a connection for each request, must lose none.
checks:
  billing:
    title: The client that keeps its connections loses no request
    proves: The application closes each connection after a response, so the client reconnects to another Pod. This assumes that none is idle. A real client can reuse an idle one just before the exit, so a real server must close those too.
  visitors:
    title: The visitors lose no request
    proves: New connections reach only Pods that listen.
  clean-exit:
    title: The old Pods exit by themselves within 90 seconds
    proves: The grace period covers the sleep and the shutdown.
  same-app:
    title: The two replicas and their requests are unchanged
    proves: Only the shutdown had to change.
messages:
  billing:
    expected: 0 lost requests
    happened: "`billing` lost requests during the rollout."
    next: How long before its end does an old Pod get its last request, and how long does that request need?
  stays-connected:
    expected: 0 lost requests
    happened: "`billing` lost requests during the rollout."
    next: In the test run, see how long an old Pod gets requests after it leaves the Service. How do they reach it?
  stops-listening:
    expected: 0 lost requests
    happened: "`billing` lost requests during the rollout."
    next: In the test run, see whether an old Pod still gets requests after it stops listening. How do they reach it?
  visitors:
    expected: 0 lost requests
    happened: "`visitors` lost requests during the rollout."
    next: See in the test run whether the Pods that lost them were starting or stopping.
  clean-exit:
    expected: each old container exits by itself
    observed: a container was killed, with exit code 137
    happened: A container was killed with SIGKILL before it had finished.
    next: The grace period ran out. Compare it with the sleep plus the shutdown, and check what the application waits for.
  clean-exit/late:
    expected: only new Pods after 90 s
    observed: an old Pod remains
    happened: An old Pod was still there after 90 s.
    next: See in the test run whether new Pods are unready or old ones are still terminating.
  same-app:
    expected: Deployment quotes with 2 replicas
    happened: "`quotes` no longer asks for two replicas."
    next: Restore the Deployment's name and replicas, and change only how its Pods stop.
  same-app/requests:
    expected: the original `HTTP_PATHS`
    observed: it is changed or missing
    happened: "`HTTP_PATHS` is no longer `/quote=200@3900`."
    next: Restore it. Shorter requests would only make the loss rarer.
story:
  rollout: the rollout begins
  SignalSent: "SIG{signal} is sent to a container (× {count})"
  ContainerExited: a container exits with code {exitCode}
hints:
  - See in the test run for how long an old Pod gets requests after kube-proxy has removed it. Would a longer sleep end that?
  - The application must tell the client to reconnect, and then live long enough to finish its last request. The grace period includes the sleep.
  - Set `DRAIN_MODE` to `close-connections`, `DRAIN_SECONDS` to 5, and `terminationGracePeriodSeconds` to 15.
simplified:
  - "`DRAIN_MODE` stands for the application's signal handler. In your own application, that is a change to the code or to the web server's settings."
  - The connections of `billing` are always busy, and it never retries. A visitor's request counts as served once it is accepted.
